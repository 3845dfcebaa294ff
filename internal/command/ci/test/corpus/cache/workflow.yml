name: cache
on: push
jobs:
  fill:
    runs-on: ubuntu-latest
    steps:
      - id: cache
        uses: actions/cache@v4
        with: {path: store, key: "v1-${{ github.run_id }}"}
      - run: |
          echo "first hit=[${{ steps.cache.outputs.cache-hit }}]"
          mkdir -p store && echo kept > store/thing
  use:
    needs: fill
    runs-on: ubuntu-latest
    steps:
      - id: exact
        uses: actions/cache@v4
        with: {path: store, key: "v1-${{ github.run_id }}"}
      - run: |
          echo "second hit=[${{ steps.exact.outputs.cache-hit }}] $(cat store/thing)"
