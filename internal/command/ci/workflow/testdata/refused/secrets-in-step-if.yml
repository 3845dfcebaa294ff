on: push
jobs:
  a:
    runs-on: ubuntu-latest
    steps: [{run: echo a, if: "secrets.TOKEN != ''"}]
# 5: unrecognized named-value: 'secrets'
