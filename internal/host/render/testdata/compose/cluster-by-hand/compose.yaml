services:
  one: {image: "example/patroni:4", environment: {PATRONI_SCOPE: shop, PATRONI_SUPERUSER_PASSWORD: sesame}}
  front: {image: "example/patroni:4", command: haproxy, ports: ["5000:5000", "5001:5001"]}
  main: {image: "redis:7"}
  copy: {image: "redis:7", command: redis-server --replicaof main 6379}
  watcher:
    image: bitnami/redis-sentinel
    environment: {REDIS_MASTER_HOST: main, REDIS_MASTER_SET: shopset, REDIS_SENTINEL_PASSWORD: sesame}
    ports: ["26379:26379"]
