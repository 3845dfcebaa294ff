# Settings of pawskind for this project. 'pawskind config view' shows all keys.
name: shop
# Services, variables and passwords are read from this file at each start.
compose: docker-compose.yml
ports:
  postgres: 5433
  redis: 6379
# What the Compose file lacks.
apps:
  backend:
    path: .
    kind: dockerfile
    dockerfile: infrastructure/docker/Dockerfile  # Dockerfile does not exist
    port: 8086  # application.yml:21
  frontend:
    path: frontend
    kind: nextjs
    port: 3000
    hostPort: 3000
    dependsOn: [postgres, redis]
    env:
      DB_HOST: $(PGHOST)
      WORKERS: "4"
