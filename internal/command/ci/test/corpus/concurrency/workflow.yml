name: one at a time
on: push
jobs:
  a:
    runs-on: ubuntu-latest
    concurrency: deploys
    steps:
      - run: sleep 0.5
  b:
    runs-on: ubuntu-latest
    concurrency:
      group: deploys
    steps:
      - run: sleep 0.5
  c:
    runs-on: ubuntu-latest
    steps:
      - run: echo at any time
