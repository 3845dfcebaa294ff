# Settings of pawskind for this project. 'pawskind config view' shows all keys.
name: paws360
# Services, variables and passwords are read from this file at each start.
compose: docker-compose.yml
# What the Compose file lacks.
apps:
  backend:
    dockerfile: infrastructure/docker/Dockerfile # Dockerfile does not exist
    env:
      SERVER_PORT: "8080"
    hostPort: 8086
    initScripts: [database/paws360_database_ddl.sql, database/paws360_seed_data.sql]
  frontend:
    dockerfile: infrastructure/docker/frontend.Dockerfile # Dockerfile.frontend does not exist
    env:
      NEXT_PUBLIC_API_BASE_URL: http://backend:8080
    command: [npx, next, dev, --port, "3000"]
    healthcheck: curl -f http://localhost:3000/healthz
