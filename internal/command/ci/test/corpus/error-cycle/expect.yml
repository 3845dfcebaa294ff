error: 'cycl|circle'
