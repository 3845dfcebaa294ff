name: outer
description: Uses another one
runs:
  using: composite
  steps:
    - uses: ./.github/actions/greet
      with: {who: nested, mark: "?"}
