name: contexts
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: |
          echo "1 ${{ github.workflow }} ${{ github.job }} ${{ github.ref }} ${{ github.ref_name }}"
          test "${{ github.sha }}" = "$(git rev-parse HEAD)" && echo "2 the commit is there"
          test "${{ github.workspace }}" = "$PWD" && echo "3 the workspace is here"
          test -n "${{ runner.temp }}" && test -d "$RUNNER_TEMP" && echo "4 ${{ runner.os }}"
          echo "5 ${{ strategy.job-total }}"
          test -f "$GITHUB_EVENT_PATH" && echo "6 the event is a file"
