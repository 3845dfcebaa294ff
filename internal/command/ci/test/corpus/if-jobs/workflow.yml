name: conditions of jobs
on: push
jobs:
  broken:
    runs-on: ubuntu-latest
    steps:
      - run: exit 1
  always:
    needs: broken
    if: always()
    runs-on: ubuntu-latest
    steps:
      - run: echo "the need ended as ${{ needs.broken.result }}"
  on-failure:
    needs: broken
    if: ${{ failure() }}
    runs-on: ubuntu-latest
    steps:
      - run: echo cleaned up
  on-success:
    needs: broken
    if: success()
    runs-on: ubuntu-latest
    steps:
      - run: echo never seen
  never:
    if: github.event_name == 'schedule'
    runs-on: ubuntu-latest
    steps:
      - run: echo never seen
  not-cancelled:
    needs: [broken, never]
    if: "!cancelled()"
    runs-on: ubuntu-latest
    steps:
      - run: echo went on
