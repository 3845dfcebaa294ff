jobs:
  greet:
    steps: {Say it: success}
    log: [hello from the tree]
