name: ci
on: push
jobs:
  slow:
    runs-on: ubuntu-latest
    timeout-minutes: 0.005
    steps:
      - run: sleep 20
  report:
    needs: slow
    if: always()
    runs-on: ubuntu-latest
    steps:
      - run: echo "result=${{ needs.slow.result }}"
