name: a job may fail
on: push
jobs:
  shaky:
    continue-on-error: true
    runs-on: ubuntu-latest
    steps:
      - run: exit 1
  next:
    needs: shaky
    runs-on: ubuntu-latest
    steps:
      - run: echo went on
