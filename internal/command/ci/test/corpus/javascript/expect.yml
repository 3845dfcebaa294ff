jobs:
  one: {log: [sum is 5]}
