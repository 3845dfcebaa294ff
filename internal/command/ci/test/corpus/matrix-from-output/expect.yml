jobs:
  list: {}
  part (api): {log: [testing api], after: [list]}
  part (web): {log: [testing web], after: [list]}
  all: {log: [all parts passed], after: [part (api), part (web)]}
