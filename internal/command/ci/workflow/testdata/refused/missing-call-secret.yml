on: push
jobs:
  a:
    uses: ./.github/workflows/called.yml
    with: {size: 1}
# 4: a calls .github/workflows/called.yml: it does not give the secret token
