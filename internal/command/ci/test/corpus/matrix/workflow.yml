name: matrix
on: push
jobs:
  test:
    runs-on: ubuntu-latest
    strategy:
      matrix:
        os: [linux, mac]
        version: [1, 2]
        exclude:
          - {os: mac, version: 1}
        include:
          - {os: linux, version: 2, extra: "yes"}
          - {os: windows, version: 9}
    steps:
      - run: echo "on ${{ matrix.os }} with ${{ matrix.version }} and extra=${{ matrix.extra }}."
