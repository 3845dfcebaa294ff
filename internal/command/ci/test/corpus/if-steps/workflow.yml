name: conditions of steps
on: push
jobs:
  all:
    runs-on: ubuntu-latest
    env:
      MODE: fast
    steps:
      - name: By environment
        if: env.MODE == 'fast'
        run: echo fast
      - name: By negation
        if: "!contains(env.MODE, 'fast')"
        run: echo never seen
      - name: Breaks
        id: breaks
        run: exit 7
      - name: Plain
        run: echo never seen
      - name: On failure
        if: failure()
        run: echo "breaks was ${{ steps.breaks.outcome }}"
      - name: On failure and more
        if: failure() && steps.breaks.conclusion == 'success'
        run: echo never seen
      - name: Always
        if: ${{ always() }}
        run: echo "the job is ${{ job.status }}"
