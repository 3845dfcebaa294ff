name: an action in JavaScript
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - id: add
        uses: ./.github/actions/add
        with: {a: 2, b: 3}
      - run: echo "sum is ${{ steps.add.outputs.sum }}"
