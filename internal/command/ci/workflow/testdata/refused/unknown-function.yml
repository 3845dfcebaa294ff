on: push
jobs:
  a: {runs-on: ubuntu-latest, steps: [{run: "echo ${{ upper('a') }}"}]}
# 3: unrecognized function: 'upper'
