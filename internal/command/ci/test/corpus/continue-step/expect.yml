jobs:
  one:
    steps: {Shaky: success, Next: success, Not for failures: skipped}
    outcomes: {Shaky: failure}
    log: [failure success]
