name: reusable
on: push
jobs:
  call:
    uses: ./.github/workflows/called.yml
    with:
      name: paws
      loud: true
    secrets:
      token: ${{ secrets.TOKEN }}
  after:
    needs: call
    runs-on: ubuntu-latest
    steps:
      - run: echo "got ${{ needs.call.outputs.greeting }}"
