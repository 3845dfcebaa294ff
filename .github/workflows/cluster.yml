# The tests on a real cluster: too long for every push. The slow ones run at night.
name: cluster
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
  pull_request:
    paths: ["api/**", "controllers/**", "config/**", "images/**", "internal/**", "test/**"]
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version-file: go.mod
      - run: .ci/run
  slow:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        target:
          - test-faults
          - test-leaks
          - test-defects
          - test-upgrade
          - test-cluster
          - test-images
          - test-release
          - test-unit
          - local-start test-security
        include: # they install packages or start a virtual machine
          - {target: test-podman, as: sudo -E env "PATH=$PATH"}
          - {target: test-modern, as: sudo -E env "PATH=$PATH"}
          - {target: test-arm64, as: sudo -E env "PATH=$PATH"}
          - {target: test-cgroup2, as: sudo -E env "PATH=$PATH", packages: qemu-system-x86}
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          fetch-depth: 0 # test-upgrade builds the releases
      - uses: actions/setup-go@d35c59abb061a4a6fb18e82ac0862c26744d6ab5 # v5.5.0
        with:
          go-version-file: go.mod
      - if: matrix.packages
        run: sudo apt-get update && sudo apt-get install -y ${{ matrix.packages }}
      - run: ${{ matrix.as }} make host ${{ matrix.target }}
