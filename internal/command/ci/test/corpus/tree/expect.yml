after:
  committed.txt: new text
  untracked.txt: fresh
  gone.txt: null
  secret.ignored: not for CI
jobs:
  one: {log: ["changed: new text", "untracked: fresh", deleted is gone, ignored is not here, a script ran]}
untouched: [made-by-the-job.txt]
