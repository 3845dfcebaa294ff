planOnly: true
notReproduced: [credentials]
