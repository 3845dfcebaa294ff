jobs:
  changes: {}
  publish / push: {conclusion: skipped, reason: "its condition is not met: inputs.wanted"}
