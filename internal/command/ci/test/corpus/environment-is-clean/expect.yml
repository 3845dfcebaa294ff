jobs:
  one: {log: ["leaked=[]", "token=[]", new folders and no terminal, CI=true ACTIONS=true]}
