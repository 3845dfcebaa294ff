conclusion: failure
jobs:
  leg (fails): {conclusion: failure}
  leg (waits): {conclusion: cancelled}
