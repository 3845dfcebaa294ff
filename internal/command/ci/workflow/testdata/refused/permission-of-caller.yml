on: push
permissions: {contents: read}
jobs:
  a:
    uses: ./.github/workflows/called.yml
    with: {size: 1}
    secrets: {token: x}
# 5: a calls .github/workflows/called.yml, which requests the permission packages: write and is allowed less
