apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    revision: a34075f64531
    variables: paws360-apps-env-web
  dependsOn:
  - redis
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
  expose:
    nodePort: 30432
  replicas: 1
  synchronousMode: "off"
redis:
  aliases:
  - cache
  defaultUser:
    passwordKey: COMPOSE_REDIS_PASSWORD
  expose:
    nodePort: 30379
  parameters:
    databases: 32
    maxmemoryPolicy: noeviction
    notifyKeyspaceEvents: Ex
