name: the tree as it is now
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: |
          echo "changed: $(cat committed.txt)"
          echo "untracked: $(cat untracked.txt)"
          test ! -e gone.txt && echo "deleted is gone"
          test ! -e secret.ignored && echo "ignored is not here"
          test -x run.sh && ./run.sh
          echo scribble > made-by-the-job.txt
