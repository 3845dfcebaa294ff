on: push
permissions: {content: read}
jobs:
  a: {runs-on: ubuntu-latest, steps: [{run: echo a}]}
# 2: unexpected key 'content'
