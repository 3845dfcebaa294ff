name: add
description: Adds two numbers
inputs:
  a: {description: one, required: true}
  b: {description: other, required: true}
outputs:
  sum: {description: both}
runs:
  using: node20
  main: main.js
