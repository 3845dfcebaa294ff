jobs:
  test (linux, 1): {log: ["on linux with 1 and extra=."]}
  test (linux, 2): {log: ["on linux with 2 and extra=yes."]}
  test (mac, 2): {log: ["on mac with 2 and extra=."]}
  test (windows, 9): {log: ["on windows with 9 and extra=."]}
