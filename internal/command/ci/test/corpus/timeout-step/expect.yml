conclusion: failure
jobs:
  one: {conclusion: failure, steps: {Slow: failure, After it: success}, log: [after it, the step took longer than 1.2s]}
