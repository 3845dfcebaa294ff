apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    revision: cd766f6c36ae
    variables: paws360-apps-env-web
  dependsOn:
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
postgres:
  access: trust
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
