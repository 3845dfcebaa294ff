jobs:
  one: {log: [1 contexts one refs/heads/main main, 2 the commit is there, 3 the workspace is here, 4 Linux, 6 the event is a file]}
