conclusion: failure
jobs:
  all:
    conclusion: failure
    steps: {By environment: success, By negation: skipped, Breaks: failure, Plain: skipped, On failure: success, On failure and more: skipped, Always: success}
    log: [fast, breaks was failure, the job is failure]
    annotations: ["error: Process completed with exit code 7."]
    notInLog: [never seen]
