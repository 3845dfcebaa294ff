jobs:
  make: {artifacts: [texts]}
  single: {artifacts: [other]}
  use: {log: ["by name: one two", left out, "all: one three"]}
