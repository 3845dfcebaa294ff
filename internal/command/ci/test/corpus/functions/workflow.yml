name: functions
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - run: |
          echo "1 ${{ contains('Hello world', 'WORLD') }} ${{ contains(fromJSON('["a","b"]'), 'b') }}"
          echo "2 ${{ startsWith('Hello', 'he') }} ${{ endsWith('Hello', 'LO') }}"
          echo "3 ${{ format('{0} and {1} and {{0}}', 'one', 2) }}"
          echo "4 ${{ join(fromJSON('["x","y","z"]'), '-') }} ${{ join(github.event.none) }}"
          echo "5 ${{ fromJSON('{"a":{"b":[1,2]}}').a.b[1] }}"
      - run: |
          cat <<'END'
          6 ${{ toJSON(fromJSON('{"k":"v"}')) }}
          END
      - if: hashFiles('a.lock') != hashFiles('b.lock')
        run: echo "7 the hashes differ"
      - if: hashFiles('nothing.*') == ''
        run: echo "8 no files, no hash"
