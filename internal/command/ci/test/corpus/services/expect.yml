planOnly: true
