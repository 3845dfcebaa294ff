event: pull_request
jobs:
  test: {log: [tested]}
