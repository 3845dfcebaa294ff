on: push
env: {V: one}
jobs:
  a:
    runs-on: ubuntu-latest
    env: {W: "${{ env.V }}-x"}
    steps: [{run: echo $W}]
# 6: unrecognized named-value: 'env'
