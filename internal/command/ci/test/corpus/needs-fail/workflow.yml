name: what needs a failed job is skipped
on: push
jobs:
  broken:
    runs-on: ubuntu-latest
    steps:
      - run: exit 1
      - name: After it
        run: echo never seen
  next:
    needs: broken
    runs-on: ubuntu-latest
    steps:
      - run: echo never seen
  further:
    needs: next
    runs-on: ubuntu-latest
    steps:
      - run: echo never seen
  beside:
    runs-on: ubuntu-latest
    steps:
      - run: echo beside
