postgres:
  access: password
  aliases:
  - one
  expose:
    nodePort: 30432
  locale: en_US.UTF-8
  users:
  - database: postgres
    name: postgres
    passwordKey: COMPOSE_POSTGRES_PASSWORD
    plaintext: true
    superuser: true
redis:
  aliases:
  - main
  defaultUser: {}
  expose:
    nodePort: 30379
  masterName: shopset
  parameters:
    maxmemoryPolicy: noeviction
  sentinelDefaultUser:
    passwordKey: COMPOSE_SENTINEL_PASSWORD
routes:
- aliases:
  - copy
  name: copy
  ports:
  - port: 6379
    to: redis-replicas
- aliases:
  - watcher
  name: watcher
  ports:
  - expose:
      nodePort: 31942
    port: 26379
    to: sentinels
- aliases:
  - front
  name: front
  ports:
  - port: 5000
    to: postgres-leader
  - expose:
      nodePort: 30967
    port: 5001
    to: postgres-replicas
# one names no version, so it is PostgreSQL 17. To choose one, add to pawskind.yaml: spec: {postgres: {version: "17"}}
# The Sentinels answer with host names that only apps and pawskind dev can resolve. Other programs on this machine use the port of Redis
