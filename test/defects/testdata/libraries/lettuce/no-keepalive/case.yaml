environment:
  REDIS_URL: redis://cache:6379/NUMBER?timeout=5s
