jobs:
  comment: {conclusion: skipped}
  test: {steps: {Only in pull requests: skipped}, log: ["null != null is false, null > null is false"]}
