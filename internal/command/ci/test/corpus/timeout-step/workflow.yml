name: a step takes too long
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - name: Slow
        timeout-minutes: 0.02
        run: sleep 60
      - name: After it
        if: always()
        run: echo after it
