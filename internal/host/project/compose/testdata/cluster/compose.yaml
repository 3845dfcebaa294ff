# A hand-made highly available set, with an app that knows a fixed address.
services:
  etcd1: &etcd
    image: quay.io/coreos/etcd:v3.5.9
    environment: {ETCD_INITIAL_CLUSTER: "etcd1=http://etcd1:2380,etcd2=http://etcd2:2380"}
  etcd2: *etcd
  patroni1: &patroni
    build: ./patroni
    environment:
      PATRONI_SCOPE: shop
      POSTGRES_PASSWORD_FILE: /run/secrets/db
    secrets: [db]
    networks:
      default: {ipv4_address: 172.30.0.11}
  patroni2:
    <<: *patroni
    networks:
      default: {ipv4_address: 172.30.0.12}
  redis-master:
    image: bitnami/redis:7.4
    environment: {REDIS_PASSWORD: hidden, REDIS_REPLICATION_MODE: master}
  redis-replica:
    image: bitnami/redis:7.4
    environment: {REDIS_PASSWORD: hidden, REDIS_MASTER_HOST: redis-master}
  redis-sentinel:
    image: bitnami/redis-sentinel:7.4
  api:
    image: ghcr.io/acme/api:1
    links: ["redis-master:cache"]
    environment:
      DATABASE_URL: postgres://postgres:x@172.30.0.11:5432/orders?sslmode=disable
      CACHE: cache:6379

networks:
  default:
    ipam: {config: [{subnet: 172.30.0.0/24}]}

secrets:
  db: {file: ./db-password.txt}
