conclusion: cancelled
jobs:
  slow: {conclusion: cancelled, reason: longer than 300ms}
  report: {log: [result=cancelled]}
