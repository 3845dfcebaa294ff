# With a timeout for its statements, only the listener hangs.
environment:
  DATABASE_URL: postgresql://shop:shop-secret@db:5432/SPACE?query_timeout=10&cancel_timeout=2
