# An online shop: five services, a proxy and tools for development.
x-login: &login
  DB_HOST: shop_db
  DB_USER: shop
  DB_PASSWORD: ${DB_PASSWORD}

services:
  backend:
    build:
      context: ./backend
      target: development
      args:
        REVISION: "1"
    command: ./mvnw spring-boot:run
    container_name: shop_backend
    environment:
      <<: *login
      SPRING_DATASOURCE_URL: jdbc:postgresql://shop_db:5432/shop
      SPRING_DATA_REDIS_HOST: redis
      MAIL_KEY: ${MAIL_KEY}
    env_file: backend/backend.env
    ports:
      - "5005:5005"
      - "8081:8080"
    volumes:
      - ./backend/src:/app/src
      - ./backend/logs:/app/logs
    depends_on:
      shop_db:
        condition: service_healthy
      migrate:
        condition: service_completed_successfully
    healthcheck:
      test: curl -fsS http://localhost:8080/actuator/health || exit 1
    deploy:
      resources:
        limits: {cpus: "0.5", memory: 768M}

  frontend:
    build: ./frontend
    environment:
      API_URL: http://backend:8080
    ports: ["3000:3000"]
    volumes:
      - ./frontend:/app
      - /app/node_modules
      - /app/.next
    depends_on: [backend]

  worker:
    build:
      context: .
      dockerfile: worker/Dockerfile
    environment:
      <<: *login
      REDIS_URL: redis://:${REDIS_PASSWORD:-dev-redis}@redis:6379
    deploy: {replicas: 2}
    tmpfs: /tmp/jobs:size=64m
    volumes:
      - exports:/exports

  migrate:
    image: flyway/flyway:11
    command: -url=jdbc:postgresql://shop_db/shop -user=shop migrate
    depends_on: [shop_db]

  proxy:
    image: nginx:1.29
    ports: ["80:80", "443:443"]
    volumes:
      - ./nginx/nginx.conf:/etc/nginx/nginx.conf:ro

  shop_db:
    image: postgres:16.4-alpine
    command: postgres -c max_connections=200
    environment:
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    ports: ["5433:5432"]
    volumes:
      - db-data:/var/lib/postgresql/data
      - ./db/seed.sql:/docker-entrypoint-initdb.d/90-seed.sql
      - ./db/init:/docker-entrypoint-initdb.d

  redis:
    image: redis:8
    command: redis-server --requirepass ${REDIS_PASSWORD:-dev-redis}
    ports: ["6379:6379"]

  watcher:
    image: containrrr/watchtower
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock

  adminer:
    image: adminer
    profiles: [tools]

volumes:
  db-data:
  exports:
