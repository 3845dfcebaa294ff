apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
  expose:
    nodePort: 31525
  health:
    livenessPath: process
    path: tcp
    readinessPath: process
  image: pawskind.invalid/mail:local
  name: mail
  port: 1025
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
  users:
  - database: postgres
    name: postgres
    passwordKey: COMPOSE_POSTGRES_PASSWORD
    plaintext: true
    superuser: true
  version: "17"
redis:
  expose:
    nodePort: 30379
  minReplicasToWrite: 0
  quorum: 1
  replicas: 1
  sentinels: 1
