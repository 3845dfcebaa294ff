# Defaults of earlier versions, where they differ from those in rules.yaml. {14: md5} means md5 before version 14.
# Without a value, the setting does not exist before that version. Source: the release notes.
postgres.setting.checkpoint_completion_target: {14: 0.5}
postgres.setting.client_connection_check_interval: {14: }
postgres.setting.enable_partitionwise_aggregate: {11: }
postgres.setting.enable_partitionwise_join: {11: }
postgres.setting.hash_mem_multiplier: {13: , 15: 1}
postgres.setting.hot_standby: {10: "off"}
postgres.setting.idle_session_timeout: {14: }
postgres.setting.jit: {11: , 12: "off"}
postgres.setting.logical_decoding_work_mem: {13: }
postgres.setting.max_parallel_maintenance_workers: {11: }
postgres.setting.max_parallel_workers: {10: }
postgres.setting.max_parallel_workers_per_gather: {10: 0}
postgres.setting.max_replication_slots: {10: 0}
postgres.setting.max_slot_wal_keep_size: {13: }
postgres.setting.max_wal_senders: {10: 0}
postgres.setting.password_encryption: {14: md5}
postgres.setting.plan_cache_mode: {12: }
postgres.setting.tcp_user_timeout: {12: }
postgres.setting.transaction_timeout: {17: }
postgres.setting.wal_keep_size: {13: }
postgres.setting.wal_level: {10: minimal}
redis.setting.lazyfree-lazy-eviction: {4: }
redis.setting.lazyfree-lazy-expire: {4: }
redis.setting.lazyfree-lazy-user-del: {6: }
redis.setting.tcp-keepalive: {3.2: 0}
