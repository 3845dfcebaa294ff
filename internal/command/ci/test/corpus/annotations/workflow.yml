name: annotations
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - name: Look
        run: |
          echo "::notice::for all to know"
          echo "::warning file=src/a.go,line=3,col=5,title=Style%2C very::too long%0Aand more"
          echo "::error file=src/b.go,line=12::broken"
          echo "::notice file=$PWD/src/c.go::inside the workspace"
          echo "::stop-commands::token"
          echo "::error::not one"
          echo "::token::"
          echo "::group::Details"
          echo "inside"
          echo "::endgroup::"
          echo "::debug::only for debugging"
