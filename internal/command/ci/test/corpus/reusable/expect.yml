secrets: {TOKEN: s3cr3t-token}
jobs:
  call / greet: {log: ["HELLO PAWS, 12 characters"], notInLog: [s3cr3t-token]}
  call / check: {log: [checked]}
  after: {log: [got HELLO PAWS]}
