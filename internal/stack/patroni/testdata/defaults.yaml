apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: paws360
    paws360.io/component: postgres
    paws360.io/environment: demo
  name: patroni
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  clusterIP: None
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  - name: patroni
    port: 8008
    protocol: TCP
    targetPort: 8008
  publishNotReadyAddresses: true
  selector:
    paws360.io/component: postgres
    paws360.io/environment: demo
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: paws360
    paws360.io/component: postgres
    paws360.io/environment: demo
  name: patroni-leader
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    paws360.io/component: postgres
    paws360.io/environment: demo
    paws360.io/role: primary
  type: ClusterIP
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: paws360
    paws360.io/component: postgres
    paws360.io/environment: demo
  name: patroni-replica
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  ports:
  - name: postgres
    port: 5432
    protocol: TCP
    targetPort: 5432
  selector:
    paws360.io/component: postgres
    paws360.io/environment: demo
    paws360.io/role: replica
  type: ClusterIP
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: paws360
    paws360.io/component: postgres
    paws360.io/environment: demo
  name: patroni
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      paws360.io/component: postgres
      paws360.io/environment: demo
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
data:
  patroni.yml: |
    bootstrap:
      dcs:
        ignore_slots:
        - type: logical
        loop_wait: 10
        maximum_lag_on_failover: 1048576
        postgresql:
          parameters:
            log_line_prefix: '%m [%p] %q%u@%d %a '
            max_connections: "100"
            password_encryption: scram-sha-256
            synchronous_commit: "on"
            tcp_keepalives_count: "3"
            tcp_keepalives_idle: "10"
            tcp_keepalives_interval: "5"
            wal_retrieve_retry_interval: 200ms
          use_pg_rewind: true
          use_slots: true
        primary_start_timeout: 300
        retry_timeout: 10
        synchronous_mode: true
        synchronous_mode_strict: true
        synchronous_node_count: 1
        ttl: 30
      initdb:
      - encoding: UTF8
      - locale: C.UTF-8
      - data-checksums
      - no-sync
      - auth: scram-sha-256
      post_bootstrap: /usr/local/bin/member patroni post-bootstrap
    ctl:
      cacert: /etc/pawskind/tls/patroni-tls/ca.crt
    etcd3:
      cacert: /etc/pawskind/tls/patroni-tls/ca.crt
      hosts:
      - etcd-1.etcd.paws.svc:2379
      - etcd-2.etcd.paws.svc:2379
      - etcd-3.etcd.paws.svc:2379
      protocol: https
    namespace: /service/
    postgresql:
      basebackup:
      - checkpoint: fast
      callbacks:
        on_restart: /usr/local/bin/member patroni callback
        on_role_change: /usr/local/bin/member patroni callback
        on_start: /usr/local/bin/member patroni callback
        on_stop: /usr/local/bin/member patroni callback
      clone:
        command: /usr/local/bin/member patroni clone
      create_replica_methods:
      - clone
      - basebackup
      data_dir: /data/pgdata
      listen: '*:5432'
      parameters:
        ssl: "on"
        ssl_ca_file: /etc/pawskind/tls/postgres-tls/ca.crt
        ssl_cert_file: /etc/pawskind/tls/postgres-tls/tls.crt
        ssl_key_file: /etc/pawskind/tls/postgres-tls/tls.key
        unix_socket_directories: /run/postgresql
      pg_hba:
      - local all postgres peer
      - local all all scram-sha-256
      - local replication replicator scram-sha-256
      - hostssl replication replicator all scram-sha-256 clientcert=verify-full
      - hostssl all all all scram-sha-256
      pgpass: /tmp/pgpass
      remove_data_directory_on_diverged_timelines: true
      remove_data_directory_on_rewind_failure: true
      use_unix_socket: true
      use_unix_socket_repl: true
    restapi:
      certfile: /etc/pawskind/tls/patroni-tls/tls.crt
      keyfile: /etc/pawskind/tls/patroni-tls/tls.key
      listen: 0.0.0.0:8008
    scope: paws360
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: paws360
    paws360.io/component: postgres
    paws360.io/environment: demo
  name: patroni-settings
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: postgres
    app.kubernetes.io/part-of: paws360
    paws360.io/component: postgres
    paws360.io/environment: demo
  name: patroni
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  ordinals:
    start: 1
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      paws360.io/component: postgres
      paws360.io/environment: demo
  serviceName: patroni
  template:
    metadata:
      annotations:
        paws360.io/config-hash: 3ca86068a00f
        paws360.io/trust: e3b0c44298fc
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: pawskind
        app.kubernetes.io/name: postgres
        app.kubernetes.io/part-of: paws360
        paws360.io/component: postgres
        paws360.io/environment: demo
        paws360.io/tier: infra
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paws360.io/component: postgres
                  paws360.io/environment: demo
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: true
      containers:
      - command:
        - /usr/local/bin/member
        - patroni
        - start
        env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: PG_VERSION
          value: "17"
        - name: PGDATA
          value: /data/pgdata
        - name: ETCD_URL
          value: https://etcd.paws.svc:2379
        - name: CA_FILE
          value: /etc/pawskind/tls/patroni-tls/ca.crt
        - name: TLS_ROOT
          value: /etc/pawskind/tls
        - name: PATRONICTL_CONFIG_FILE
          value: /tmp/patroni
        - name: PATRONI_NAME
          value: $(POD_NAME)
        - name: PATRONI_RESTAPI_CONNECT_ADDRESS
          value: $(POD_NAME).patroni.paws.svc:8008
        - name: PATRONI_POSTGRESQL_CONNECT_ADDRESS
          value: $(POD_NAME).patroni.paws.svc:5432
        - name: PATRONI_REPLICATION_SSLMODE
          value: verify-full
        - name: PATRONI_REPLICATION_SSLROOTCERT
          value: /etc/pawskind/tls/postgres-client-tls/ca.crt
        - name: PATRONI_REPLICATION_SSLCERT
          value: /etc/pawskind/tls/postgres-client-tls/tls.crt
        - name: PATRONI_REPLICATION_SSLKEY
          value: /etc/pawskind/tls/postgres-client-tls/tls.key
        - name: PATRONI_REWIND_SSLMODE
          value: verify-full
        - name: PATRONI_REWIND_SSLROOTCERT
          value: /etc/pawskind/tls/postgres-client-tls/ca.crt
        - name: ANY_STANDBY
          value: '"any member","patroni-1","patroni-2","patroni-3","patroni-4","patroni-5","patroni-6","patroni-7","patroni-8","patroni-9"'
        - name: APP_DATABASE
          value: paws360
        - name: APP_USER
          value: paws360
        image: pawskind/patroni:17
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /liveness
            port: 8008
            scheme: HTTPS
          periodSeconds: 10
          timeoutSeconds: 5
        name: postgres
        ports:
        - containerPort: 5432
          name: postgres
          protocol: TCP
        - containerPort: 8008
          name: patroni
          protocol: TCP
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /health
            port: 8008
            scheme: HTTPS
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            cpu: "1"
            memory: 1Gi
          requests:
            cpu: 100m
            memory: 512Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 3600
          httpGet:
            path: /health
            port: 8008
            scheme: HTTPS
          periodSeconds: 1
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/patroni
          name: config
          readOnly: true
        - mountPath: /tmp
          name: tmp
        - mountPath: /run/postgresql
          name: socket
        - mountPath: /dev/shm
          name: shm
        - mountPath: /run/secrets/paws360
          name: secrets
          readOnly: true
        - mountPath: /etc/pawskind/tls/postgres-tls
          name: postgres-tls
          readOnly: true
        - mountPath: /etc/pawskind/tls/postgres-client-tls
          name: postgres-client-tls
          readOnly: true
        - mountPath: /etc/pawskind/tls/patroni-tls
          name: patroni-tls
          readOnly: true
      dnsConfig:
        options:
        - name: timeout
          value: "1"
        - name: attempts
          value: "1"
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: pawskind-member
      terminationGracePeriodSeconds: 60
      volumes:
      - name: secrets
        secret:
          defaultMode: 288
          items:
          - key: POSTGRES_PASSWORD
            path: POSTGRES_PASSWORD
          - key: POSTGRES_PASSWORD.next
            path: POSTGRES_PASSWORD.next
          - key: POSTGRES_PASSWORD.previous
            path: POSTGRES_PASSWORD.previous
          - key: POSTGRES_REPLICATION_PASSWORD
            path: POSTGRES_REPLICATION_PASSWORD
          - key: POSTGRES_REPLICATION_PASSWORD.next
            path: POSTGRES_REPLICATION_PASSWORD.next
          - key: POSTGRES_REPLICATION_PASSWORD.previous
            path: POSTGRES_REPLICATION_PASSWORD.previous
          - key: POSTGRES_APP_PASSWORD
            path: POSTGRES_APP_PASSWORD
          - key: POSTGRES_APP_PASSWORD.next
            path: POSTGRES_APP_PASSWORD.next
          - key: POSTGRES_APP_PASSWORD.previous
            path: POSTGRES_APP_PASSWORD.previous
          - key: PATRONI_RESTAPI_PASSWORD
            path: PATRONI_RESTAPI_PASSWORD
          - key: PATRONI_RESTAPI_PASSWORD.next
            path: PATRONI_RESTAPI_PASSWORD.next
          - key: PATRONI_RESTAPI_PASSWORD.previous
            path: PATRONI_RESTAPI_PASSWORD.previous
          - key: ETCD_PATRONI_PASSWORD
            path: ETCD_PATRONI_PASSWORD
          - key: ETCD_PATRONI_PASSWORD.next
            path: ETCD_PATRONI_PASSWORD.next
          - key: ETCD_PATRONI_PASSWORD.previous
            path: ETCD_PATRONI_PASSWORD.previous
          - key: ETCD_PATRONI_USER
            path: ETCD_PATRONI_USER
          - key: ETCD_PATRONI_USER.next
            path: ETCD_PATRONI_USER.next
          - key: ETCD_PATRONI_USER.previous
            path: ETCD_PATRONI_USER.previous
          - key: rotation.serial
            path: rotation.serial
          - key: rotation.serial.next
            path: rotation.serial.next
          - key: rotation.serial.previous
            path: rotation.serial.previous
          optional: true
          secretName: paws360-credentials
      - name: postgres-tls
        secret:
          defaultMode: 288
          secretName: postgres-tls
      - name: postgres-client-tls
        secret:
          defaultMode: 288
          secretName: postgres-client-tls
      - name: patroni-tls
        secret:
          defaultMode: 288
          secretName: patroni-tls
      - configMap:
          name: patroni-settings
        name: config
      - emptyDir: {}
        name: tmp
      - emptyDir: {}
        name: socket
      - emptyDir:
          medium: Memory
          sizeLimit: 256Mi
        name: shm
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        paws360.io/component: postgres
        paws360.io/environment: demo
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 5Gi
