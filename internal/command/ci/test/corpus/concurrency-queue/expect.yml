jobs:
  test: {log: [deployed]}
