name: masks
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - env:
          PASSWORD: ${{ secrets.PASSWORD }}
        run: |
          echo "the password is $PASSWORD"
          echo "encoded $(printf %s "$PASSWORD" | base64)"
          echo "::add-mask::found-later"
          echo "then found-later was told"
      - run: echo "without env it is [${PASSWORD:-}]"
      - run: echo "also ${{ secrets.PASSWORD }} here, and found-later"
      - run: echo "::error::wrong password hunter2-hunter2"
      - run: echo "missing is [${{ secrets.NOT_THERE }}]"
