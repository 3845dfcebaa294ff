error: 'error-expression.yml:7: unexpected end of expression'
