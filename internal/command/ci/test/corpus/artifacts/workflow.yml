name: artifacts
on: push
jobs:
  make:
    runs-on: ubuntu-latest
    steps:
      - run: |
          mkdir -p out/deep && echo one > out/a.txt && echo two > out/deep/b.txt && echo x > out/skip.log
      - uses: actions/upload-artifact@v4
        with:
          name: texts
          path: |
            out
            !out/*.log
  single:
    runs-on: ubuntu-latest
    steps:
      - run: echo three > c.txt
      - uses: actions/upload-artifact@v4
        with: {name: other, path: c.txt}
  use:
    needs: [make, single]
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v4
        with: {name: texts, path: got}
      - run: |
          echo "by name: $(cat got/a.txt) $(cat got/deep/b.txt)"
          test ! -e got/skip.log && echo "left out"
      - uses: actions/download-artifact@v4
        with: {path: all}
      - run: |
          echo "all: $(cat all/texts/a.txt) $(cat all/other/c.txt)"
