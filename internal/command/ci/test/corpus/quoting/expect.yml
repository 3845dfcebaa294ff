names: true
jobs:
  Ünïcode & <tags>:
    steps: {'Step: with colon, "quotes" and 日本': success}
    log: ["a 'b' \"c\" $D `e` \\ %0A", "  further", no newline at the end]
