name: needs
on: push
jobs:
  last:
    needs: [left, right]
    runs-on: ubuntu-latest
    steps:
      - run: echo "${{ needs.left.result }} ${{ needs.right.outputs.word }}"
  left:
    needs: first
    runs-on: ubuntu-latest
    steps:
      - run: echo left
  right:
    needs: [first]
    runs-on: ubuntu-latest
    outputs:
      word: ${{ steps.say.outputs.word }}
    steps:
      - id: say
        run: echo "word=right" >> "$GITHUB_OUTPUT"
  first:
    runs-on: ubuntu-latest
    steps:
      - run: echo first
