name: declared paths and tools
on:
  push:
    branches: [main]
    paths: ["src/**"]
permissions:
  contents: read
jobs:
  one:
    runs-on: [ubuntu-latest]
    timeout-minutes: 5
    env:
      PAWSKIND_CI_PATHS: "src/** go.mod"
    steps:
      - run: echo ran
