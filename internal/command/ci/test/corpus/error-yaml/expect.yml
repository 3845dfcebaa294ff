error: 'error-yaml.yml:[0-9]+'
