name: a matrix from a need's output
on: push
jobs:
  list:
    runs-on: ubuntu-latest
    outputs:
      parts: ${{ steps.find.outputs.parts }}
    steps:
      - uses: actions/checkout@v4
      - id: find
        run: echo "parts=[\"api\",\"web\"]" >> "$GITHUB_OUTPUT"
  part:
    needs: list
    runs-on: ubuntu-latest
    strategy:
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    steps:
      - run: echo "testing ${{ matrix.part }}"
  all:
    needs: part
    runs-on: ubuntu-latest
    steps:
      - run: echo all parts passed
