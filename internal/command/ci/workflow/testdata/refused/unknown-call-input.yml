on: push
jobs:
  a:
    uses: ./.github/workflows/called.yml
    with: {size: 1, colour: red}
    secrets: {token: x}
# 4: a calls .github/workflows/called.yml: the workflow has no input colour
