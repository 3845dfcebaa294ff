conclusion: failure
jobs:
  test: {conclusion: failure, log: [COLLECTED the logs], steps: {Collect the logs: success}}
