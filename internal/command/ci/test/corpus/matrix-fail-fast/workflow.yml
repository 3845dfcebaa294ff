name: fail fast
on: push
jobs:
  leg:
    runs-on: ubuntu-latest
    strategy:
      matrix:
        how: [fails, waits]
    steps:
      - run: |
          if [ ${{ matrix.how }} = fails ]; then sleep 1; exit 3; fi
          sleep 60
