about: Old versions of Redis and etcd.
documentation: "internal/stack/parity/rules.yaml"
values:
  redis.version: "5.0"
  etcd.version: "3.3.1"
critical:
  - redis.version
