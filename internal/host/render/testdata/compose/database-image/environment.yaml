apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    started:
    - maps
  dependsOn:
  - maps
  - postgres
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/web:local
  name: web
  replicas: 1
  resources:
    requests:
      cpu: 5m
      memory: 32Mi
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    revision: cdfbe1f515d4
    variables: paws360-apps-env-maps
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/maps:local
  name: maps
  replicas: 1
  resources:
    requests:
      cpu: 5m
      memory: 32Mi
postgres:
  access: password
  aliases:
  - db
  expose:
    nodePort: 30432
  locale: en_US.UTF-8
  parameters:
    shared_preload_libraries: pg_cron
  users:
  - database: postgres
    name: postgres
    passwordKey: COMPOSE_POSTGRES_PASSWORD
    plaintext: true
    superuser: true
  version: "18"
redis:
  expose:
    nodePort: 30379
  minReplicasToWrite: 0
  quorum: 1
  replicas: 1
  sentinels: 1
# maps runs from its own image: db is the highly available one. To swap them: databases: {maps: ha, db: image}
