name: outputs
on: push
jobs:
  make:
    runs-on: ubuntu-latest
    outputs:
      plain: ${{ steps.a.outputs.plain }}
      old: ${{ steps.a.outputs.old }}
      lines: ${{ steps.a.outputs.lines }}
      computed: ${{ format('{0}-{1}', steps.a.outputs.plain, github.job) }}
    steps:
      - id: a
        run: |
          echo "plain=with = and spaces" >> "$GITHUB_OUTPUT"
          echo "::set-output name=old::works"
          { echo "lines<<END"; echo "one"; echo "two"; echo "END"; } >> "$GITHUB_OUTPUT"
  use:
    needs: make
    runs-on: ubuntu-latest
    steps:
      - env:
          LINES: ${{ needs.make.outputs.lines }}
        run: |
          echo "[${{ needs.make.outputs.plain }}] [${{ needs.make.outputs.computed }}]"
          echo "$LINES" | wc -l | xargs echo "count:"
