# Settings of pawskind for this project. 'pawskind config view' shows all keys.
name: shop
ports:
  postgres: 5432
apps:
  frontend:
    path: frontend
    kind: nextjs
    port: 3000
    hostPort: 3000
    dependsOn: [postgres, redis]
    env:
      DB_HOST: $(PGHOST)
      WORKERS: "4"
