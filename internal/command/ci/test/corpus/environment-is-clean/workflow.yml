name: nothing of the caller's environment leaks in
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - run: |
          echo "leaked=[${PAWSKIND_TEST_LEAK:-}]"
          echo "token=[${GITHUB_TOKEN:-}]"
          test -z "$(ls -A "$HOME")" && test -z "$(ls -A)" && test ! -t 1 && echo "new folders and no terminal"
          echo "CI=$CI ACTIONS=$GITHUB_ACTIONS"
