jobs:
  one:
    steps:
      Default stops at the first failure: success
      Default has no pipefail: success
      Bash has pipefail: success
    log: [pipe was failure, sh says hi, python 3, perl says hi]
    notInLog: [never seen]
