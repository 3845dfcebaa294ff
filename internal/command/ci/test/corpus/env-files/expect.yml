jobs:
  files: {log: ["SIMPLE is one, one", MANY has 2 lines, the tool ran, "## A summary"]}
