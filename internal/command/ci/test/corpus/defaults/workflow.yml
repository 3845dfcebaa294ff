name: defaults
on: push
defaults:
  run:
    shell: bash
    working-directory: sub
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: basename "$PWD"
      - run: basename "$PWD"
        working-directory: sub/deeper
  two:
    runs-on: ubuntu-latest
    defaults:
      run:
        working-directory: other
    steps:
      - uses: actions/checkout@v4
      - run: echo "in $(basename "$PWD")"
