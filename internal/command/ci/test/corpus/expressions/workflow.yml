name: expressions
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    env:
      EMPTY: ""
    steps:
      - run: |
          echo "1 ${{ 1 == 1.0 }} ${{ 'a' == 'A' }} ${{ null == 0 }} ${{ '' == false }}"
          echo "2 ${{ 3 > 2 && 'yes' || 'no' }} ${{ env.EMPTY || 'fallback' }}"
          echo "3 ${{ !true }} ${{ !(1 > 2) }} ${{ 0x10 }} ${{ -1.5 }}"
          echo "4 ${{ github['event_name'] }} ${{ github.no.such.thing }}."
          echo "5 ${{ join(fromJSON('[{"n":"a"},{"n":"b"}]').*.n, '+') }}"
          echo "6 it''s ${{ 'it''s' }}"
