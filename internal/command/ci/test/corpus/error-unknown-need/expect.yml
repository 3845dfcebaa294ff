error: 'ghost'
