jobs:
  first: {}
  left: {after: [first]}
  right: {after: [first], outputs: {word: right}}
  last: {after: [left, right], log: [success right]}
