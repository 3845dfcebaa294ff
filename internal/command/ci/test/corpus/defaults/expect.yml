jobs:
  one: {log: [sub, deeper]}
  two: {log: [in other]}
