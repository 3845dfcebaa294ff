apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    revision: 3c93a25d9ef9
    variables: paws360-apps-env-web
  expose:
    nodePort: 31699
  health:
    livenessPath: process
    path: tcp
    readinessPath: process
  image: pawskind.invalid/web:local
  name: web
  port: 8000
  replicas: 1
  resources:
    requests:
      cpu: 5m
      memory: 32Mi
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    ports:
    - nodePort: 31638
      port: 5672
    restart: on-failure
  expose:
    nodePort: 32570
  health:
    livenessPath: process
    path: tcp
    readinessPath: process
  image: pawskind.invalid/queue:local
  name: queue
  port: 15672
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
