conclusion: cancelled
jobs:
  one: {conclusion: cancelled, reason: longer than 1.2s}
  next: {conclusion: skipped}
