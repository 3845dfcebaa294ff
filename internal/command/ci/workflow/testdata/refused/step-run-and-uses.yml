on: push
jobs:
  a: {runs-on: ubuntu-latest, steps: [{run: echo a, uses: actions/checkout@v4}]}
# 3: unexpected key 'uses'
