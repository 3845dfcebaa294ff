apps:
- container:
    hosts:
    - address: host-gateway
      name: host.docker.internal
    restart: on-failure
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s1:local
  name: s1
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
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s2:local
  name: s2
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
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s3:local
  name: s3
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
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s4:local
  name: s4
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
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s5:local
  name: s5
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
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s6:local
  name: s6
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
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s7:local
  name: s7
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
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s8:local
  name: s8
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
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/s9:local
  name: s9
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
    started:
    - s1
    - s2
    - s3
    - s4
    - s5
    - s6
    - s7
    - s8
    - s9
  dependsOn:
  - s1
  - s2
  - s3
  - s4
  - s5
  - s6
  - s7
  - s8
  - s9
  health:
    livenessPath: process
    path: process
    readinessPath: process
  image: pawskind.invalid/gateway:local
  name: gateway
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
