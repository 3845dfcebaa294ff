jobs:
  one: {log: [1 true true true true, 2 yes fallback, 3 false true 16 -1.5, 4 push ., 5 a+b]}
