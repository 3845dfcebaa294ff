conclusion: failure
jobs:
  warns: {}
  errors: {conclusion: failure}
  downloads: {conclusion: failure, log: [never-uploaded]}
