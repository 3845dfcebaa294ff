name: started by hand, wrongly
on:
  workflow_dispatch:
    inputs:
      target: {type: choice, options: [staging, production], required: true}
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - run: echo "${{ inputs.target }}"
