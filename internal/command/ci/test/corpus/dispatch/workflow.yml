name: started by hand
on:
  workflow_dispatch:
    inputs:
      target: {type: choice, options: [staging, production], default: staging}
      count: {type: number, default: 3}
      dry: {type: boolean, default: true}
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - run: echo "${{ inputs.target }} ${{ github.event.inputs.count }} ${{ inputs.dry }} ${{ github.event_name }}"
      - if: inputs.dry
        run: echo dry run
