name: the nearest environment wins
on: push
env:
  A: workflow
  B: workflow
  C: workflow
jobs:
  one:
    runs-on: ubuntu-latest
    env:
      B: job
      C: job
      D: ${{ github.event_name }}
    steps:
      - env:
          C: step
        run: echo "$A $B $C $D"
      - run: echo "$C again"
