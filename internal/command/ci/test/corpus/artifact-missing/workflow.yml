name: artifacts that are not there
on: push
jobs:
  warns:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/upload-artifact@v4
        with: {name: nothing, path: no-such-file}
  errors:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/upload-artifact@v4
        with: {name: nothing, path: no-such-file, if-no-files-found: error}
  downloads:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v4
        with: {name: never-uploaded}
