name: called
on:
  workflow_call:
    inputs:
      name: {type: string, required: true}
      loud: {type: boolean, default: false}
      times: {type: number, default: 1}
    secrets:
      token: {required: true}
    outputs:
      greeting:
        value: ${{ jobs.greet.outputs.text }}
jobs:
  greet:
    runs-on: ubuntu-latest
    outputs:
      text: ${{ steps.say.outputs.text }}
    steps:
      - id: say
        env:
          TOKEN: ${{ secrets.token }}
        run: |
          text="hello ${{ inputs.name }}"
          if [ "${{ inputs.loud }}" = true ]; then text=$(echo "$text" | tr a-z A-Z); fi
          echo "text=$text" >> "$GITHUB_OUTPUT"
          echo "$text, ${#TOKEN} characters"
  check:
    needs: greet
    runs-on: ubuntu-latest
    steps:
      - run: echo checked
