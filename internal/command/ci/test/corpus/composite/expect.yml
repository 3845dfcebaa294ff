jobs:
  one: {steps: {Run ./.github/actions/outer: success}, log: ["hello paws!", "output 4, env [set]", "hello nested?"]}
