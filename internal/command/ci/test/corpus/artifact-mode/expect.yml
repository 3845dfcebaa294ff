conclusion: failure
jobs:
  build: {}
  use: {conclusion: failure, log: [Permission denied]}
