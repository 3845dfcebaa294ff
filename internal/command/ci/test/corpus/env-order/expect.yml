jobs:
  one: {log: [workflow job step push, job again]}
