name: bad
on: push
jobs:
  a:
    runs-on: ubuntu-latest
    steps:
      - run: echo a
     - run: echo b
