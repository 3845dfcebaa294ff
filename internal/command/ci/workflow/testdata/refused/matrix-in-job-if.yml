on: push
jobs:
  a:
    if: matrix.v == 1
    runs-on: ubuntu-latest
    strategy: {matrix: {v: [1, 2]}}
    steps: [{run: echo a}]
# 4: unrecognized named-value: 'matrix'
