# What make bench starts beside pawskind, from the same images and without TLS. The profile apps is the sample project as
# it would be for Docker Compose. The profile servers has pawskind's twelve database servers as plain containers.
x-often: &often {interval: 1s, retries: 300}
x-etcd: &etcd
  profiles: [servers]
  image: ${ETCD}
  command:
    - sh
    - -c
    - >-
      exec etcd --name=$$HOSTNAME --data-dir=/tmp/etcd --listen-client-urls=http://0.0.0.0:2379
      --advertise-client-urls=http://$$HOSTNAME:2379 --listen-peer-urls=http://0.0.0.0:2380
      --initial-advertise-peer-urls=http://$$HOSTNAME:2380
      --initial-cluster=etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
x-patroni: &patroni
  profiles: [servers]
  image: ${POSTGRES}
  command:
    - sh
    - -c
    - |
      cat >/tmp/patroni.yml <<END
      scope: bench
      name: $$HOSTNAME
      etcd3: {hosts: "etcd-1:2379,etcd-2:2379,etcd-3:2379"}
      restapi: {listen: "0.0.0.0:8008", connect_address: "$$HOSTNAME:8008"}
      bootstrap: {dcs: {synchronous_mode: quorum}}
      postgresql:
        listen: 0.0.0.0:5432
        connect_address: $$HOSTNAME:5432
        data_dir: /tmp/data
        pgpass: /tmp/pgpass
        parameters: {unix_socket_directories: /tmp}
        pg_hba: [host all all all trust, host replication all all trust]
        authentication: {superuser: {username: postgres, password: bench}, replication: {username: copy, password: bench}}
      END
      exec patroni /tmp/patroni.yml
  healthcheck: {<<: *often, test: [CMD, pg_isready, -h, localhost]}
x-redis: &redis
  profiles: [servers]
  image: ${REDIS}
  command: redis-server --dir /tmp --appendonly yes --protected-mode no --replicaof redis-1 6379
  healthcheck: {<<: *often, test: [CMD, redis-cli, ping]}
x-sentinel: &sentinel
  profiles: [servers]
  image: ${REDIS}
  command:
    - sh
    - -c
    - |
      printf 'sentinel resolve-hostnames yes\nsentinel monitor mymaster redis-1 6379 2\n' >/tmp/sentinel.conf
      exec redis-sentinel /tmp/sentinel.conf --dir /tmp --protected-mode no
  depends_on: [redis-1]
  healthcheck: {<<: *often, test: [CMD, redis-cli, -p, "26379", ping]}

services:
  etcd-1: {<<: *etcd, hostname: etcd-1}
  etcd-2: {<<: *etcd, hostname: etcd-2}
  etcd-3: {<<: *etcd, hostname: etcd-3}
  patroni-1: {<<: *patroni, hostname: patroni-1}
  patroni-2: {<<: *patroni, hostname: patroni-2}
  patroni-3: {<<: *patroni, hostname: patroni-3}
  redis-1: {<<: *redis, profiles: [apps, servers], command: redis-server --dir /tmp --appendonly yes --protected-mode no}
  redis-2: *redis
  redis-3: *redis
  sentinel-1: {<<: *sentinel, profiles: [apps, servers]} # the backend asks a Sentinel
  sentinel-2: *sentinel
  sentinel-3: *sentinel
  postgres:
    profiles: [apps]
    image: ${POSTGRES}
    command:
      - sh
      - -c
      - |
        [ -d /tmp/data ] || { initdb -U paws360 /tmp/data && echo 'host all all all trust' >>/tmp/data/pg_hba.conf; }
        exec postgres -D /tmp/data -h 0.0.0.0 -k /tmp
    healthcheck: {<<: *often, test: [CMD, pg_isready, -h, localhost]}
  backend:
    profiles: [apps]
    image: ${BACKEND}
    environment:
      DATABASE_URL: jdbc:postgresql://postgres/postgres
      REDIS_SENTINELS: sentinel-1:26379
      JWT_SECRET: only-for-the-benchmark-0123456789-0123456789
      SESSION_SECRET: only-for-the-benchmark-9876543210-9876543210
    ports: ["127.0.0.1:28080:8080"]
    depends_on: {postgres: {condition: service_healthy}, sentinel-1: {condition: service_healthy}}
  frontend:
    profiles: [apps]
    image: ${FRONTEND}
    environment: {BACKEND_URL: "http://backend:8080", HOSTNAME: 0.0.0.0}
    ports: ["127.0.0.1:23000:3000"]
