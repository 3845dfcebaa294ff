name: a need that is not there
on: push
jobs:
  a:
    needs: ghost
    runs-on: ubuntu-latest
    steps: [{run: echo a}]
