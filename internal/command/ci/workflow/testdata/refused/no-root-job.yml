on: push
jobs:
  a: {runs-on: ubuntu-latest, needs: a, steps: [{run: echo a}]}
# 3: dependency cycle in `needs`: a → a
