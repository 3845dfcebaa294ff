name: matrix of objects
on: push
jobs:
  build:
    name: Build ${{ matrix.target.name }}
    runs-on: ubuntu-latest
    strategy:
      matrix:
        target:
          - {name: one, flags: "-a -b"}
          - {name: two, flags: ""}
    steps:
      - run: echo "flags=[${{ matrix.target.flags }}]"
