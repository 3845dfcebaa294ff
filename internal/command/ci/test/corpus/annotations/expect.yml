jobs:
  one:
    log: [inside, "::error::not one"]
    annotations: ["notice: for all to know", "warning src/a.go:3:5 Style, very: too long\nand more", "error src/b.go:12: broken", "notice src/c.go:0: inside the workspace"]
