name: composite
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - id: greet
        uses: ./.github/actions/greet
        with:
          who: paws
      - run: echo "output ${{ steps.greet.outputs.length }}, env [$INNER]"
      - uses: ./.github/actions/outer
