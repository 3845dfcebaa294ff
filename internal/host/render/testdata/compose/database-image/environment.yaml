apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    started:
    - db
    - maps
  dependsOn:
  - db
  - maps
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
    revision: eb863b6b106e
    variables: paws360-apps-env-db
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/db:local
  name: db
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
  expose:
    nodePort: 30432
  replicas: 1
  synchronousMode: "off"
redis:
  expose:
    nodePort: 30379
  minReplicasToWrite: 0
  quorum: 1
  replicas: 1
  sentinels: 1
# db runs from its own image, not highly available: its Dockerfile installs an extension
# maps runs from its own image, not highly available: kartoza/postgis:18 can have more than the official image
