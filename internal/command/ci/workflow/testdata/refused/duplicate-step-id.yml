on: push
jobs:
  a:
    runs-on: ubuntu-latest
    steps: [{run: echo a, id: x}, {run: echo b, id: x}]
# 5: the id x is used more than once
