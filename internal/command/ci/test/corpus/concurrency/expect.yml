jobs:
  a: {}
  b: {}
  c: {}
apart: [[a, b]]
