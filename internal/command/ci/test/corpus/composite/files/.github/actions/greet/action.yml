name: greet
description: Greets somebody
inputs:
  who: {description: whom, required: true}
  mark: {description: at the end, default: "!"}
outputs:
  length:
    description: how long the name is
    value: ${{ steps.count.outputs.n }}
runs:
  using: composite
  steps:
    - run: echo "hello ${{ inputs.who }}${{ inputs.mark }}"
      shell: bash
    - id: count
      shell: bash
      env:
        WHO: ${{ inputs.who }}
      run: |
        echo "n=${#WHO}" >> "$GITHUB_OUTPUT"
        echo "INNER=set" >> "$GITHUB_ENV"
