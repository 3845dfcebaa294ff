conclusion: failure
jobs:
  one: {conclusion: failure, says: "ERR_CI_004: the action no-such-owner-paws/no-such-action@v1 is not built in and cannot be fetched"}
