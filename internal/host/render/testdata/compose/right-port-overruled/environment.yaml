apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
    revision: a05d58cf67d9
    variables: paws360-apps-env-api
  expose:
    nodePort: 31779
  health:
    livenessPath: process
    path: tcp
    readinessPath: process
  image: pawskind.invalid/api:local
  name: api
  port: 8080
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
