name: shells
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    steps:
      - name: Default stops at the first failure
        continue-on-error: true
        run: |
          false
          echo never seen
      - name: Default has no pipefail
        run: false | true
      - name: Bash has pipefail
        id: pipe
        continue-on-error: true
        shell: bash
        run: false | true
      - name: Told
        run: echo "pipe was ${{ steps.pipe.outcome }}"
      - name: sh
        shell: sh
        run: echo "sh says hi"
      - name: Python
        shell: python
        run: |
          import sys
          print("python", sys.version_info[0])
      - name: Of one's own
        shell: perl {0}
        run: print "perl says hi\n";
