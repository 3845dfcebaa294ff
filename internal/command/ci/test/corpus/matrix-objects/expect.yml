names: true
jobs:
  Build one: {log: ["flags=[-a -b]"]}
  Build two: {log: ["flags=[]"]}
