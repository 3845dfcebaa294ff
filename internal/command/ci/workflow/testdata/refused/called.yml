name: called
on:
  workflow_call:
    inputs:
      size: {type: number, required: true}
    secrets:
      token: {required: true}
jobs:
  a: {runs-on: ubuntu-latest, permissions: {packages: write}, steps: [{run: echo a}]}
