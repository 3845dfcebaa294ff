conclusion: failure
jobs:
  broken: {conclusion: failure, steps: {After it: skipped}, notInLog: [never seen]}
  next: {conclusion: skipped}
  further: {conclusion: skipped}
  beside: {log: [beside]}
