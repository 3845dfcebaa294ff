apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    revision: f3916fe73c31
    variables: paws360-apps-env-orders
  dependsOn:
  - postgres
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/orders:local
  name: orders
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
    revision: b8663cd275d6
    variables: paws360-apps-env-stock
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/stock:local
  name: stock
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
    revision: c41ca06fa06c
    variables: paws360-apps-env-stock-db
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/stock-db:local
  name: stock-db
  replicas: 1
  resources:
    requests:
      cpu: 5m
      memory: 32Mi
postgres:
  access: password
  aliases:
  - orders-db
  expose:
    nodePort: 30432
  locale: en_US.UTF-8
  users:
  - database: orders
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
# stock-db runs from its own image: orders-db is the highly available one. To swap them: databases: {stock-db: ha, orders-db: image}
