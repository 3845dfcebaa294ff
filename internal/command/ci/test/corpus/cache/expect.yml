jobs:
  fill: {notInLog: ["first hit=[true]"]}
  use: {log: ["second hit=[true] kept"]}
