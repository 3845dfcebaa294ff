name: a step may fail
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - name: Shaky
        id: shaky
        continue-on-error: true
        run: exit 1
      - name: Next
        run: echo "${{ steps.shaky.outcome }} ${{ steps.shaky.conclusion }}"
      - name: Not for failures
        if: failure()
        run: echo never seen
