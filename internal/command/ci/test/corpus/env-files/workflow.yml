name: files of the environment
on: push
jobs:
  files:
    runs-on: ubuntu-latest
    steps:
      - name: Write
        run: |
          echo "SIMPLE=one" >> "$GITHUB_ENV"
          echo "MANY<<EOT" >> "$GITHUB_ENV"
          printf 'first\nsecond\n' >> "$GITHUB_ENV"
          echo "EOT" >> "$GITHUB_ENV"
          mkdir -p "$RUNNER_TEMP/tools"
          printf '#!/bin/sh\necho the tool ran\n' > "$RUNNER_TEMP/tools/my-tool"
          chmod +x "$RUNNER_TEMP/tools/my-tool"
          echo "$RUNNER_TEMP/tools" >> "$GITHUB_PATH"
          echo "## A summary" >> "$GITHUB_STEP_SUMMARY"
      - name: Read
        run: |
          echo "SIMPLE is $SIMPLE, ${{ env.SIMPLE }}"
          echo "MANY has $(echo "$MANY" | wc -l | tr -d ' ') lines"
          my-tool
