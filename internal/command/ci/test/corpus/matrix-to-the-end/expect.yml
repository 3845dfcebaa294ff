conclusion: failure
jobs:
  leg (fails): {conclusion: failure}
  leg (passes): {conclusion: success}
