on: push
jobs:
  a:
    runs-on: ubuntu-latest
    env: {A: 1}
    env: {B: 1}
    steps: [{run: echo a}]
# 6: 'env' is already defined
