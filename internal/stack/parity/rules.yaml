# What pawskind diff compares. Each group of facts has an impact, a severity and a type. A fact's value is the default
# of a setting that is not set; without a value, it depends on the machine or the image.
#
# severity      critical: affects durability, availability or correctness. warning: speed or reliability. info: the rest
# type          text, words (in any order), number, boolean, bytes, duration, version, timezone or collation
# unit          unit of numbers without one
# zero          what 0 stands for
# topology      part of the cluster's shape
# proportional  may differ if all components differ by the same factor
# required      a difference cannot be accepted
# accepted      why a difference is fine for every project
# ours          values that pawskind sets itself. They may differ from the target's defaults, not from its settings
# fix           path in the PawsEnvironment's spec; none if there is none. Settings of PostgreSQL have one
# remedy        what to do if there is no path
# restart       a change restarts the servers, one after another
#
# Your own file has the same form: parity.rules in pawskind.yaml names it. Its rules win.

# ---------------------------------------------------------------- topology
- impact: Failover stops working after the loss of fewer or more etcd members than in the target.
  severity: critical
  type: number
  topology: true
  required: true
  fix: etcd.replicas
  facts: {etcd.members: }
- impact: More or fewer replicas than in the target can take over, acknowledge writes and serve reads.
  severity: critical
  type: number
  topology: true
  required: true
  fix: postgres.replicas
  facts: {postgres.members: }
- impact: More or fewer replicas than in the target can take over from a lost master.
  severity: critical
  type: number
  topology: true
  required: true
  fix: redis.replicas
  facts: {redis.members: }
- impact: Without the same Sentinels, clients find a new master in another way, or not at all.
  severity: critical
  type: number
  topology: true
  required: true
  fix: redis.sentinels
  facts: {sentinel.members: }
- impact: A failover loses acknowledged writes in one of the environments only.
  severity: critical
  type: boolean
  topology: true
  required: true
  fix: postgres.synchronousMode
  facts: {postgres.synchronous: }
- impact: The target's databases are on servers that fail separately. Here one cluster has them all.
  severity: warning
  type: number
  fix: none
  facts: {postgres.servers: , redis.servers: }
- impact: Behind a pooler in transaction mode, SET, LISTEN, prepared statements and advisory locks do not outlive a transaction.
  severity: warning
  type: text
  fix: none
  remedy: Run the same PgBouncer among your apps, and connect them through it
  facts: {pooler.mode: }
- impact: An application of the target does not run here, so its effects are not tested.
  severity: warning
  type: number
  fix: none
  facts: {"app.*.present": }
- impact: Errors between several instances, such as sessions in memory, show only with the same number.
  severity: info
  type: number
  fix: none
  facts: {"app.*.replicas": 1}

# ---------------------------------------------------------------- versions
- impact: Features, defaults and defects differ between versions.
  severity: critical
  type: version
  fix: none
  remedy: 'PostgreSQL 15, 17 and 18 are available: set spec.postgres.version in pawskind.yaml, then run pawskind reset'
  facts: {postgres.version: }
- impact: Features, defaults and defects differ between versions.
  severity: critical
  type: version
  fix: none
  facts: {etcd.version: , redis.version: , patroni.version: }
- impact: Functions and types of an extension differ between its versions.
  severity: warning
  type: version
  fix: none
  facts: {"postgres.extension.*": }

# ---------------------------------------------------------------- Patroni
- impact: Failover takes longer or shorter than in the target, so your app's retries are tested against the wrong gap.
  severity: critical
  type: duration
  unit: s
  required: true
  fix: postgres.patroni.ttl
  facts: {patroni.ttl: 30}
- impact: Failover takes longer or shorter than in the target, so your app's retries are tested against the wrong gap.
  severity: critical
  type: duration
  unit: s
  required: true
  fix: postgres.patroni.loopWait
  facts: {patroni.loop_wait: 10}
- impact: A slow etcd or PostgreSQL leads to a failover in one of the environments only.
  severity: critical
  type: duration
  unit: s
  required: true
  fix: postgres.patroni.retryTimeout
  facts: {patroni.retry_timeout: 10}
- impact: A crashed leader has more or less time to recover before a replica is promoted.
  severity: warning
  type: duration
  unit: s
  fix: postgres.patroni.primaryStartTimeout
  facts: {patroni.primary_start_timeout: 300}
- impact: A replica that is behind may be promoted in one of the environments only.
  severity: warning
  type: bytes
  fix: none
  facts: {patroni.maximum_lag_on_failover: 1MB, patroni.maximum_lag_on_syncnode: -1}
- impact: Writes continue or stop when the last synchronous standby is lost.
  severity: critical
  type: boolean
  fix: none
  facts: {patroni.synchronous_mode_strict: "off"}
- impact: Commits wait for more or fewer standbys.
  severity: warning
  type: number
  fix: none
  facts: {patroni.synchronous_node_count: 1}
- impact: Patroni behaves differently when etcd is lost or a former leader returns.
  severity: warning
  type: boolean
  fix: none
  ours: {patroni.use_pg_rewind: "on"}
  facts:
    patroni.failsafe_mode: "off"
    patroni.check_timeline: "off"
    patroni.use_pg_rewind: "off"
    patroni.use_slots: "on"
- impact: A commit is acknowledged by a fixed standby or by the fastest one.
  severity: info
  type: boolean
  fix: none
  ours: {patroni.quorum_commit: "on"}
  facts: {patroni.quorum_commit: "off"}

# ---------------------------------------------------------------- PostgreSQL: connections and timeouts
- impact: A pool that fits in one environment is refused in the other.
  severity: warning
  type: number
  restart: true
  facts:
    postgres.setting.max_connections: 100
    postgres.setting.superuser_reserved_connections: 3
    postgres.setting.max_prepared_transactions: 0
    postgres.setting.max_locks_per_transaction: 64
- impact: PostgreSQL cancels a query or closes a connection in one of the environments only.
  severity: critical
  type: duration
  unit: ms
  facts:
    postgres.setting.statement_timeout: 0
    postgres.setting.lock_timeout: 0
    postgres.setting.idle_in_transaction_session_timeout: 0
    postgres.setting.idle_session_timeout: 0
    postgres.setting.transaction_timeout: 0
- impact: Deadlocks and lost clients are noticed sooner or later.
  severity: warning
  type: duration
  unit: ms
  facts:
    postgres.setting.deadlock_timeout: 1s
    postgres.setting.tcp_user_timeout: 0
    postgres.setting.client_connection_check_interval: 0
- impact: A connection to a vanished host is closed sooner or later.
  severity: info
  type: number
  accepted: pods vanish more often here, so their connections are closed sooner
  facts:
    postgres.setting.tcp_keepalives_idle: 0
    postgres.setting.tcp_keepalives_interval: 0
    postgres.setting.tcp_keepalives_count: 0
- impact: A client that can log in here may be refused there.
  severity: critical
  type: text
  fix: none
  facts: {postgres.setting.password_encryption: scram-sha-256}
- impact: A client without TLS is accepted in one of the environments only.
  severity: warning
  type: boolean
  fix: none
  ours: {postgres.setting.ssl: "on"}
  facts: {postgres.setting.ssl: "off"}

# ---------------------------------------------------------------- PostgreSQL: durability and replication
- impact: Acknowledged writes can be lost in one of the environments only.
  severity: critical
  type: boolean
  required: true
  fix: none
  facts: {postgres.setting.fsync: "on", postgres.setting.full_page_writes: "on"}
- impact: A commit is acknowledged before or after a standby has it.
  severity: critical
  type: text
  required: true
  facts: {postgres.setting.synchronous_commit: "on"}
- impact: Logical replication and change capture need wal_level logical.
  severity: critical
  type: text
  restart: true
  facts: {postgres.setting.wal_level: replica}
- impact: More or fewer standbys and subscribers can connect.
  severity: warning
  type: number
  restart: true
  facts: {postgres.setting.max_wal_senders: 10, postgres.setting.max_replication_slots: 10}
- impact: A standby that was away can return, or has to copy all data.
  severity: warning
  type: bytes
  unit: MB
  ours: {postgres.setting.wal_keep_size: 128MB}
  facts: {postgres.setting.wal_keep_size: 0, postgres.setting.max_slot_wal_keep_size: -1}
- impact: A lost standby or leader is noticed sooner or later.
  severity: warning
  type: duration
  unit: ms
  facts: {postgres.setting.wal_sender_timeout: 60s, postgres.setting.wal_receiver_timeout: 60s}
- impact: Queries on replicas are cancelled, or replicas fall behind.
  severity: warning
  type: duration
  unit: ms
  facts: {postgres.setting.max_standby_streaming_delay: 30s, postgres.setting.max_standby_archive_delay: 30s}
- impact: Queries on replicas are cancelled, or the leader keeps more dead rows.
  severity: warning
  type: boolean
  facts: {postgres.setting.hot_standby_feedback: "off"}
- impact: Replicas can be read in one of the environments only.
  severity: critical
  type: boolean
  restart: true
  facts: {postgres.setting.hot_standby: "on"}
- impact: Archiving can fill the disk and stop writes in one of the environments only.
  severity: info
  type: text
  fix: none
  facts: {postgres.setting.archive_mode: "off"}
- impact: A standby follows a new leader sooner or later.
  severity: info
  type: duration
  unit: ms
  ours: {postgres.setting.wal_retrieve_retry_interval: 200ms}
  facts: {postgres.setting.wal_retrieve_retry_interval: 5s}
- impact: Hint bits are logged, which pg_rewind needs without checksums.
  severity: info
  type: boolean
  restart: true
  ours: {postgres.setting.wal_log_hints: "on"}
  facts: {postgres.setting.wal_log_hints: "off"}

# ---------------------------------------------------------------- PostgreSQL: memory and speed
- impact: Queries sort and hash in memory or on disk, so their speed differs.
  severity: warning
  type: bytes
  unit: kB
  facts:
    postgres.setting.work_mem: 4MB
    postgres.setting.maintenance_work_mem: 64MB
    postgres.setting.logical_decoding_work_mem: 64MB
- impact: A query that needs much temporary space fails in one of the environments only.
  severity: warning
  type: bytes
  unit: kB
  facts: {postgres.setting.temp_file_limit: -1}
- impact: More or less of the data is in memory.
  severity: info
  type: bytes
  unit: 8kB
  accepted: it follows the machine's memory
  restart: true
  facts: {postgres.setting.shared_buffers: 128MB, postgres.setting.effective_cache_size: 4GB}
- impact: The planner chooses different plans, so a query can be fast here and slow there.
  severity: warning
  type: number
  facts:
    postgres.setting.random_page_cost: 4
    postgres.setting.seq_page_cost: 1
    postgres.setting.cpu_tuple_cost: 0.01
    postgres.setting.default_statistics_target: 100
    postgres.setting.from_collapse_limit: 8
    postgres.setting.join_collapse_limit: 8
    postgres.setting.hash_mem_multiplier: 2
    postgres.setting.max_parallel_workers_per_gather: 2
    postgres.setting.max_parallel_workers: 8
    postgres.setting.max_parallel_maintenance_workers: 2
- impact: More or fewer background processes can run.
  severity: info
  type: number
  restart: true
  facts: {postgres.setting.max_worker_processes: 8}
- impact: The planner chooses different plans, so a query can be fast here and slow there.
  severity: warning
  type: boolean
  facts:
    postgres.setting.jit: "on"
    postgres.setting.enable_partitionwise_join: "off"
    postgres.setting.enable_partitionwise_aggregate: "off"
- impact: Prepared statements get different plans.
  severity: warning
  type: text
  facts: {postgres.setting.plan_cache_mode: auto}
- impact: Checkpoints are more or less frequent, and writes slow down during them.
  severity: warning
  type: bytes
  unit: MB
  facts: {postgres.setting.max_wal_size: 1GB, postgres.setting.min_wal_size: 80MB}
- impact: Checkpoints are more or less frequent, and writes slow down during them.
  severity: warning
  type: duration
  unit: s
  facts: {postgres.setting.checkpoint_timeout: 5min}
- impact: Checkpoints write faster or slower.
  severity: info
  type: number
  facts: {postgres.setting.checkpoint_completion_target: 0.9}
- impact: Tables are vacuumed and analysed more or less often, which changes their size and query plans.
  severity: warning
  type: boolean
  facts: {postgres.setting.autovacuum: "on"}
- impact: Tables are vacuumed and analysed more or less often, which changes their size and query plans.
  severity: info
  type: number
  facts:
    postgres.setting.autovacuum_vacuum_scale_factor: 0.2
    postgres.setting.autovacuum_analyze_scale_factor: 0.1
    postgres.setting.vacuum_cost_limit: 200
- impact: Tables are vacuumed and analysed more or less often, which changes their size and query plans.
  severity: info
  type: duration
  unit: s
  facts: {postgres.setting.autovacuum_naptime: 1min}

# ---------------------------------------------------------------- PostgreSQL: results of queries
- impact: The same query returns different results, such as times of another zone.
  severity: critical
  type: timezone
  facts: {postgres.setting.timezone: UTC}
- impact: Dates and numbers have a different format.
  severity: warning
  type: text
  facts:
    postgres.setting.datestyle: "ISO, MDY"
    postgres.setting.intervalstyle: postgres
    postgres.setting.bytea_output: hex
- impact: Concurrent transactions see different data, or fail with different errors.
  severity: critical
  type: text
  facts: {postgres.setting.default_transaction_isolation: read committed}
- impact: Writes fail in one of the environments only.
  severity: critical
  type: boolean
  facts: {postgres.setting.default_transaction_read_only: "off"}
- impact: Names without a schema can mean different tables.
  severity: critical
  type: text
  facts: {postgres.setting.search_path: '"$user", public'}
- impact: Strings with a backslash have a different meaning.
  severity: critical
  type: boolean
  facts: {postgres.setting.standard_conforming_strings: "on"}
- impact: Functions of the library exist in one of the environments only.
  severity: warning
  type: words
  restart: true
  facts: {postgres.setting.shared_preload_libraries: ""}
- impact: Text is stored in a different encoding.
  severity: critical
  type: text
  fix: none
  facts: {postgres.encoding: }
- impact: ORDER BY and comparisons of text give a different order.
  severity: warning
  type: collation
  fix: none
  ours: {postgres.collation: C.UTF-8}
  facts: {postgres.collation: }
- impact: ORDER BY and comparisons of text give a different order.
  severity: info
  type: text
  fix: none
  facts: {postgres.collation.provider: }
- impact: Damaged pages are found in one of the environments only.
  severity: info
  type: boolean
  fix: none
  facts: {postgres.checksums: }
- impact: Logs contain more or less.
  severity: info
  type: text
  accepted: logs may differ in detail
  facts:
    postgres.setting.log_min_duration_statement: -1
    postgres.setting.log_statement: none
    postgres.setting.log_min_messages: warning
    postgres.setting.log_lock_waits: "off"

# ---------------------------------------------------------------- Redis
- impact: Redis refuses writes or deletes keys at a different size.
  severity: warning
  type: bytes
  proportional: true
  fix: none
  facts: {redis.setting.maxmemory: }
- impact: A full Redis refuses writes or deletes keys, and which ones differs.
  severity: critical
  type: text
  fix: none
  facts: {redis.setting.maxmemory-policy: noeviction}
- impact: A restart of Redis loses data in one of the environments only.
  severity: critical
  type: boolean
  fix: none
  facts: {redis.setting.appendonly: "no"}
- impact: A crash of Redis loses more or less data.
  severity: critical
  type: text
  fix: none
  facts: {redis.setting.appendfsync: everysec}
- impact: A crash of Redis loses more or less data, if it has no append-only file.
  severity: info
  type: text
  fix: none
  ours: {redis.setting.save: ""}
  facts: {redis.setting.save: 3600 1 300 100 60 10000}
- impact: A failover loses acknowledged writes, or a master without replicas refuses them.
  severity: critical
  type: number
  fix: redis.minReplicasToWrite
  facts: {redis.setting.min-replicas-to-write: 0}
- impact: A master without replicas refuses writes sooner or later.
  severity: warning
  type: duration
  unit: s
  fix: none
  ours: {redis.setting.min-replicas-max-lag: 3}
  facts: {redis.setting.min-replicas-max-lag: 10}
- impact: Lost peers and idle clients are disconnected sooner or later.
  severity: warning
  type: duration
  unit: s
  fix: none
  ours: {redis.setting.repl-timeout: 6}
  facts: {redis.setting.repl-timeout: 60, redis.setting.timeout: 0, redis.setting.tcp-keepalive: 300}
- impact: A replica that was away can return, or has to copy all data.
  severity: info
  type: bytes
  fix: none
  ours: {redis.setting.repl-backlog-size: 8mb}
  facts: {redis.setting.repl-backlog-size: 1mb}
- impact: Clients are refused, or use a database that does not exist there.
  severity: critical
  type: number
  fix: none
  facts: {redis.setting.databases: 16}
- impact: Redis refuses clients at a different number of connections.
  severity: warning
  type: number
  fix: none
  facts: {redis.setting.maxclients: 10000}
- impact: Subscribers to key events get them in one of the environments only.
  severity: critical
  type: text
  fix: none
  facts: {redis.setting.notify-keyspace-events: ""}
- impact: Redis behaves differently when it deletes keys, fails to save, or has lost its master.
  severity: warning
  type: boolean
  fix: none
  facts:
    redis.setting.replica-read-only: "yes"
    redis.setting.replica-serve-stale-data: "yes"
    redis.setting.stop-writes-on-bgsave-error: "yes"
    redis.setting.lazyfree-lazy-eviction: "no"
    redis.setting.lazyfree-lazy-expire: "no"
    redis.setting.lazyfree-lazy-user-del: "no"
- impact: A client without TLS is accepted in one of the environments only.
  severity: warning
  type: boolean
  fix: redis.tls
  facts: {redis.tls: "no"}
- impact: More or fewer Sentinels must agree before a failover starts.
  severity: critical
  type: number
  required: true
  fix: redis.quorum
  facts: {sentinel.quorum: 2}
- impact: Failover takes longer or shorter than in the target, so your app's retries are tested against the wrong gap.
  severity: critical
  type: duration
  unit: ms
  required: true
  fix: redis.downAfterMilliseconds
  facts: {sentinel.down-after-milliseconds: 30000}
- impact: A failed failover is repeated sooner or later.
  severity: warning
  type: duration
  unit: ms
  fix: none
  ours: {sentinel.failover-timeout: 6000}
  facts: {sentinel.failover-timeout: 180000}
- impact: More replicas are unavailable at once after a failover.
  severity: info
  type: number
  fix: none
  ours: {sentinel.parallel-syncs: 9}
  facts: {sentinel.parallel-syncs: 1}
- impact: Clients get addresses or names from Sentinel, and may not be able to use them.
  severity: info
  type: boolean
  fix: none
  ours: {sentinel.resolve-hostnames: "yes", sentinel.announce-hostnames: "yes"}
  facts: {sentinel.resolve-hostnames: "no", sentinel.announce-hostnames: "no"}

# ---------------------------------------------------------------- etcd
- impact: etcd waits longer or shorter before it elects a leader.
  severity: critical
  type: duration
  unit: ms
  required: true
  fix: none
  facts: {etcd.setting.heartbeat-interval: 100, etcd.setting.election-timeout: 1000}
- impact: etcd refuses writes at a different size.
  severity: warning
  type: bytes
  fix: none
  zero: 2GiB
  facts: {etcd.setting.quota-backend-bytes: 0}
- impact: A large request is refused in one of the environments only.
  severity: warning
  type: number
  fix: none
  facts: {etcd.setting.max-request-bytes: 1572864, etcd.setting.max-txn-ops: 128}
- impact: Old revisions are available for a longer or shorter time.
  severity: info
  type: text
  fix: none
  facts: {etcd.setting.auto-compaction-mode: periodic}
- impact: Old revisions are available for a longer or shorter time.
  severity: info
  type: duration
  unit: h
  fix: none
  ours: {etcd.setting.auto-compaction-retention: 1h}
  facts: {etcd.setting.auto-compaction-retention: 0}

# ---------------------------------------------------------------- limits
- impact: A component has a smaller or larger share of the resources than in the target, so it can be slower or be killed sooner.
  severity: warning
  type: number
  proportional: true
  fix: none
  facts: {etcd.cpu: , postgres.cpu: , redis.cpu: , sentinel.cpu: , "app.*.cpu": }
- impact: A component has a smaller or larger share of the resources than in the target, so it can be slower or be killed sooner.
  severity: warning
  type: bytes
  proportional: true
  fix: none
  facts: {etcd.memory: , postgres.memory: , redis.memory: , sentinel.memory: , "app.*.memory": }

# ---------------------------------------------------------------- variables of applications
- impact: Hibernate changes or deletes tables in one of the environments only.
  severity: critical
  type: text
  facts: {"app.*.env.SPRING_JPA_HIBERNATE_DDL_AUTO": , "app.*.env.SPRING_JPA_HIBERNATE_DDLAUTO": }
- impact: A migration runs in one of the environments only.
  severity: warning
  type: boolean
  facts: {"app.*.env.SPRING_FLYWAY_ENABLED": "true", "app.*.env.SPRING_LIQUIBASE_ENABLED": "true"}
- impact: The application is built for development, or restarts by itself.
  severity: info
  type: text
  accepted: development tools may differ
  facts: {"app.*.env.NODE_ENV": production, "app.*.env.SPRING_DEVTOOLS_*": }
- impact: Logs contain more or less.
  severity: info
  type: text
  accepted: logs may differ in detail
  facts: {"app.*.env.LOG_LEVEL*": , "app.*.env.LOGGING_LEVEL*": , "app.*.env.*_LOG_LEVEL": , "app.*.env.DEBUG": }
- impact: A feature is on in one of the environments only.
  severity: warning
  type: boolean
  facts:
    "app.*.env.FEATURE_*": ""
    "app.*.env.FEATURES_*": ""
    "app.*.env.*_FEATURE_*": ""
    "app.*.env.ENABLE_*": ""
    "app.*.env.*_ENABLED": ""
- impact: The application gives up or retries sooner or later.
  severity: critical
  type: text
  facts: {"app.*.env.*TIMEOUT*": , "app.*.env.*_RETRY*": , "app.*.env.*_RETRIES": }
- impact: Cached data and sessions expire sooner or later.
  severity: warning
  type: text
  facts: {"app.*.env.*_TTL*": , "app.*.env.*_EXPIR*": , "app.*.env.*MAX_AGE*": }
- impact: The application opens more or fewer connections.
  severity: warning
  type: number
  facts: {"app.*.env.*POOL_SIZE*": , "app.*.env.*MINIMUM_IDLE": , "app.*.env.*MAX_CONNECTIONS*": }
- impact: The application uses a different time zone.
  severity: warning
  type: timezone
  facts: {"app.*.env.TZ": UTC}
- impact: The JVM runs with different options.
  severity: warning
  type: words
  facts: {"app.*.env.JAVA_OPTS": "", "app.*.env.JAVA_TOOL_OPTIONS": "", "app.*.env.JDK_JAVA_OPTIONS": ""}
- impact: The application caches differently, so stale data shows in one of the environments only.
  severity: warning
  type: text
  facts: {"app.*.env.SPRING_CACHE_TYPE": , "app.*.env.SPRING_SESSION_STORE_TYPE": }
- impact: Different beans and settings are active.
  severity: info
  type: words
  facts: {"app.*.env.SPRING_PROFILES_ACTIVE": }
