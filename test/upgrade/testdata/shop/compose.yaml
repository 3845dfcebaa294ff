services:
  web:
    build: .
    depends_on: [db, cache]
    ports: ["8097:3000"]
  db:
    image: postgres:17
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: shop-secret}
  cache:
    image: redis:7
