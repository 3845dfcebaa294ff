name: without fail fast, one leg at a time
on: push
jobs:
  leg:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      max-parallel: 1
      matrix:
        how: [fails, passes]
    steps:
      - run: test ${{ matrix.how }} = passes
