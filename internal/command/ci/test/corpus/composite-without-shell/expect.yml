conclusion: failure
jobs:
  test: {conclusion: failure, says: "action.yml:6: the required key shell is missing", notInLog: [SHOULD NOT RUN]}
