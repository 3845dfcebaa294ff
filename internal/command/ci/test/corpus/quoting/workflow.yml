name: texts with odd characters
on: push
jobs:
  one:
    name: "Ünïcode & <tags>"
    runs-on: ubuntu-latest
    env:
      ODD: "a 'b' \"c\" $D `e` \\ %0A"
    steps:
      - name: "Step: with colon, \"quotes\" and 日本"
        run: |
          echo "$ODD"
          cat <<'HERE'
          indented
            further
          HERE
          printf 'no newline at the end'
