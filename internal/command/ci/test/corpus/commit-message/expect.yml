message: "Change the text\n\n[skip tests]"
conclusion: skipped
jobs:
  test: {conclusion: skipped}
