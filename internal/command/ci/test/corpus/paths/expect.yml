jobs:
  one: {log: [ran]}
notReproduced: [permissions]
