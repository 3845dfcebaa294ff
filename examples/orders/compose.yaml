services:
  api:
    build: .
    environment:
      DATABASE_URL: postgresql://shop:shop@db/shop
    ports: ["8090:3000"]
    restart: unless-stopped
    depends_on: [db]
  db:
    image: postgres:17
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: shop}
    volumes: ["./schema.sql:/docker-entrypoint-initdb.d/schema.sql"]
