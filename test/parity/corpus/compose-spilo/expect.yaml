about: Compose with Spilo on three nodes, etcd, Redis and Sentinels. Anchors share the settings.
target: docker-compose.yml
differs:
  patroni.ttl: critical
  patroni.version: warning
  patroni.loop_wait: critical
  patroni.retry_timeout: critical
  patroni.maximum_lag_on_failover: warning
  postgres.setting.wal_level: critical
  postgres.setting.max_wal_senders: warning
  postgres.setting.max_replication_slots: warning
  postgres.setting.max_slot_wal_keep_size: warning
  postgres.setting.work_mem: warning
  postgres.setting.hot_standby_feedback: warning
  postgres.setting.shared_preload_libraries: warning
  etcd.setting.heartbeat-interval: critical
  etcd.setting.election-timeout: critical
  etcd.setting.quota-backend-bytes: warning
  redis.setting.appendfsync: critical
  redis.setting.tcp-keepalive: warning
  sentinel.down-after-milliseconds: critical
