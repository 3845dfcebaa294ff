conclusion: success
jobs:
  shaky: {conclusion: failure}
  next: {log: [went on]}
