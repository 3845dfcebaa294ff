jobs:
  one:
    log: ["1 true true", "2 true true", "3 one and 2 and {0}", "4 x-y-z ", "5 2", '"k": "v"', 7 the hashes differ, "8 no files, no hash"]
