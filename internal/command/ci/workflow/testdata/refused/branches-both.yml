on: {push: {branches: [main], branches-ignore: [x]}}
jobs:
  a: {runs-on: ubuntu-latest, steps: [{run: echo a}]}
# 1: push has both branches and branches-ignore
