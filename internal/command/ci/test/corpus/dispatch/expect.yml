event: workflow_dispatch
inputs: {target: production}
jobs:
  one: {log: [production 3 true workflow_dispatch, dry run]}
