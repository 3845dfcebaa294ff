name: an action that cannot be had
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - uses: no-such-owner-paws/no-such-action@v1
