on: push
jobs:
  a:
    uses: ./.github/workflows/called.yml
    with: {size: large}
    secrets: {token: x}
# 4: a calls .github/workflows/called.yml: the input size: "large" is not a number
