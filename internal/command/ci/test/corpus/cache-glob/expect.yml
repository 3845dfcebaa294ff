jobs:
  fill: {steps: {}}
  use: {steps: {Install: skipped, Build: success}}
