# The stack as written by hand, without an operator: with the same images, replicas, timings
# and guarantees as pawskind's. The benchmark replaces IMAGE_*.
apiVersion: v1
kind: Namespace
metadata: {name: plain}
---
apiVersion: v1
kind: Secret
metadata: {name: paws360-credentials, namespace: plain}
stringData:
  POSTGRES_PASSWORD: plain-superuser
  POSTGRES_REPLICATION_PASSWORD: plain-replication
  POSTGRES_APP_PASSWORD: plain-app
  REDIS_PASSWORD: plain-redis
  REDIS_SENTINEL_PASSWORD: ""
  ETCD_APP_PASSWORD: ""
  ETCD_PATRONI_PASSWORD: ""
  POSTGRES_APP_USER: paws360
  ETCD_APP_USER: ""
  ETCD_PATRONI_USER: ""
---
# Empty, because this stack has no TLS, but the drill's clients mount it.
apiVersion: v1
kind: ConfigMap
metadata: {name: paws360-ca, namespace: plain}
data: {ca.crt: ""}
---
apiVersion: v1
kind: Service
metadata: {name: etcd, namespace: plain}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: etcd}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd, namespace: plain}
spec:
  replicas: 3
  ordinals: {start: 1}
  serviceName: etcd
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: etcd}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      securityContext: {runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001}
      containers:
        - name: etcd
          image: IMAGE_ETCD
          command: [etcd]
          args:
            - --name=$(POD_NAME)
            - --data-dir=/data/etcd
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://$(POD_NAME).etcd.plain.svc:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --initial-advertise-peer-urls=http://$(POD_NAME).etcd.plain.svc:2380
            - "--initial-cluster=etcd-1=http://etcd-1.etcd.plain.svc:2380,\
              etcd-2=http://etcd-2.etcd.plain.svc:2380,etcd-3=http://etcd-3.etcd.plain.svc:2380"
            - --initial-cluster-state=new
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          readinessProbe: {tcpSocket: {port: 2379}, periodSeconds: 2}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: patroni, namespace: plain}
data:
  patroni.yml: |
    scope: paws360
    namespace: /service/
    restapi: {listen: '0.0.0.0:8008'}
    etcd3: {hosts: 'etcd-1.etcd.plain.svc:2379,etcd-2.etcd.plain.svc:2379,etcd-3.etcd.plain.svc:2379'}
    bootstrap:
      dcs:
        ttl: 30
        loop_wait: 10
        retry_timeout: 10
        maximum_lag_on_failover: 1048576
        synchronous_mode: true
        synchronous_mode_strict: true
        postgresql:
          use_pg_rewind: true
          use_slots: true
          parameters: {max_connections: '100', synchronous_commit: 'on'}
      initdb: [{encoding: UTF8}, data-checksums]
      post_bootstrap: /etc/patroni/post-bootstrap.sh
    postgresql:
      listen: 0.0.0.0:5432
      data_dir: /data/pgdata
      bin_dir: /usr/lib/postgresql/17/bin
      pgpass: /tmp/pgpass
      basebackup: [{checkpoint: fast}] # or a replica waits for the leader's next checkpoint
      parameters: {unix_socket_directories: /tmp}
      pg_hba:
        - local all all trust
        - host replication replicator all scram-sha-256
        - host all all all scram-sha-256
  post-bootstrap.sh: |
    #!/bin/sh
    set -e
    psql "$1" -q -c "CREATE ROLE paws360 LOGIN PASSWORD '$APP_PASSWORD'"
    psql "$1" -q -c 'CREATE DATABASE paws360 OWNER paws360'
---
apiVersion: v1
kind: Service
metadata: {name: patroni, namespace: plain}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: patroni}
  ports: [{name: postgres, port: 5432}, {name: patroni, port: 8008}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: patroni, namespace: plain}
spec:
  replicas: 3
  ordinals: {start: 1}
  serviceName: patroni
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: patroni}}
  template:
    metadata: {labels: {app: patroni}}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001}
      containers:
        - name: postgres
          image: IMAGE_POSTGRES
          command: [patroni, /etc/patroni/patroni.yml]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: PATRONI_NAME, value: $(POD_NAME)}
            - {name: PATRONI_RESTAPI_CONNECT_ADDRESS, value: '$(POD_NAME).patroni.plain.svc:8008'}
            - {name: PATRONI_POSTGRESQL_CONNECT_ADDRESS, value: '$(POD_NAME).patroni.plain.svc:5432'}
            - {name: PATRONI_SUPERUSER_USERNAME, value: postgres}
            - name: PATRONI_SUPERUSER_PASSWORD
              valueFrom: {secretKeyRef: {name: paws360-credentials, key: POSTGRES_PASSWORD}}
            - {name: PATRONI_REPLICATION_USERNAME, value: replicator}
            - name: PATRONI_REPLICATION_PASSWORD
              valueFrom: {secretKeyRef: {name: paws360-credentials, key: POSTGRES_REPLICATION_PASSWORD}}
            - {name: APP_PASSWORD, valueFrom: {secretKeyRef: {name: paws360-credentials, key: POSTGRES_APP_PASSWORD}}}
          readinessProbe: {httpGet: {path: /health, port: 8008}, periodSeconds: 2, timeoutSeconds: 2}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: config, mountPath: /etc/patroni}
      volumes:
        - {name: config, configMap: {name: patroni, defaultMode: 0555}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: redis, namespace: plain}
data:
  # The master is the one that Sentinel reports, or the first member if no Sentinel answers.
  redis.sh: |
    #!/bin/sh
    me=$POD_NAME.redis.plain.svc
    master=$(timeout 1 redis-cli -h sentinel.plain.svc -p 26379 sentinel get-master-addr-by-name mymaster 2>/dev/null |
      head -1)
    case $master in redis-*) ;; *) master=redis-1.redis.plain.svc ;; esac
    [ "$master" = "$me" ] || follow="--replicaof $master 6379"
    exec redis-server --dir /data --appendonly yes --appendfsync everysec --protected-mode no \
      --requirepass "$REDIS_PASSWORD" --masterauth "$REDIS_PASSWORD" --replica-announce-ip "$me" \
      --min-replicas-to-write 1 --min-replicas-max-lag 3 $follow
  sentinel.sh: |
    #!/bin/sh
    until getent hosts redis-1.redis.plain.svc >/dev/null; do sleep 0.5; done
    [ -s /data/sentinel.conf ] || cat >/data/sentinel.conf <<CONF
    port 26379
    protected-mode no
    dir /data
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip $POD_NAME.sentinel.plain.svc
    sentinel monitor mymaster redis-1.redis.plain.svc 6379 2
    sentinel auth-pass mymaster $REDIS_PASSWORD
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 10000
    CONF
    exec redis-sentinel /data/sentinel.conf
---
apiVersion: v1
kind: Service
metadata: {name: redis, namespace: plain}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: redis}
  ports: [{name: redis, port: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: sentinel, namespace: plain}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: sentinel}
  ports: [{name: sentinel, port: 26379}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis, namespace: plain}
spec:
  replicas: 3
  ordinals: {start: 1}
  serviceName: redis
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      securityContext: {runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001}
      containers:
        - name: redis
          image: IMAGE_REDIS
          command: [/scripts/redis.sh]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: paws360-credentials, key: REDIS_PASSWORD}}}
          readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 2}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: scripts, mountPath: /scripts}
      volumes:
        - {name: scripts, configMap: {name: redis, defaultMode: 0555}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: sentinel, namespace: plain}
spec:
  replicas: 3
  ordinals: {start: 1}
  serviceName: sentinel
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: sentinel}}
  template:
    metadata: {labels: {app: sentinel}}
    spec:
      securityContext: {runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001}
      containers:
        - name: sentinel
          image: IMAGE_REDIS
          command: [/scripts/sentinel.sh]
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: REDIS_PASSWORD, valueFrom: {secretKeyRef: {name: paws360-credentials, key: REDIS_PASSWORD}}}
          readinessProbe: {tcpSocket: {port: 26379}, periodSeconds: 2}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: scripts, mountPath: /scripts}
      volumes:
        - {name: scripts, configMap: {name: redis, defaultMode: 0555}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
