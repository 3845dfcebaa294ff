on: push
jobs:
  a:
    runs-on: ubuntu-latest
    strategy: {matrix: {v: []}}
    steps: [{run: echo a}]
# 5: the matrix's v has no values
