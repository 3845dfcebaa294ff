conclusion: failure
jobs:
  broken: {conclusion: failure}
  always: {log: [the need ended as failure]}
  on-failure: {log: [cleaned up]}
  on-success: {conclusion: skipped}
  never: {conclusion: skipped}
  not-cancelled: {log: [went on]}
