apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    revision: 89b0f857c13c
    variables: paws360-apps-env-api
  expose:
    nodePort: 31699
  health:
    livenessPath: process
    path: tcp
    readinessPath: process
  image: pawskind.invalid/api:local
  name: api
  port: 8000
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
# pid of api has no effect here
