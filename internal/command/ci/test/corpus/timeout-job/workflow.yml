name: a job takes too long
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    timeout-minutes: 0.02
    steps:
      - run: sleep 60
  next:
    needs: one
    runs-on: ubuntu-latest
    steps:
      - run: echo never seen
