on: pushed
jobs:
  a: {runs-on: ubuntu-latest, steps: [{run: echo a}]}
# 1: unexpected value 'pushed'
