jobs:
  make:
    outputs: {plain: with = and spaces, old: works, lines: "one\ntwo", computed: with = and spaces-make}
  use:
    log: ["[with = and spaces] [with = and spaces-make]", "count: 2"]
