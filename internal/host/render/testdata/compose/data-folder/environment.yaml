apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    mounts:
    - claim: mount-PROJECT
      path: /srv/data
      subPath: data
    restart: on-failure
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
  expose:
    nodePort: 30379
  minReplicasToWrite: 0
  quorum: 1
  replicas: 1
  sentinels: 1
