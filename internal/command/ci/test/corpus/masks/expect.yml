secrets: {PASSWORD: hunter2-hunter2}
jobs:
  one:
    log: ["the password is ***", "then *** was told", "also *** here, and ***", "missing is []", "without env it is []"]
    notInLog: [hunter2-hunter2, aHVudGVyMi1odW50ZXIy, then found-later]
    annotations: ["error: wrong password ***"]
