# PostgreSQL with Patroni, and the etcd in which it keeps the leader's lock.
apiVersion: v1
kind: ConfigMap
metadata:
  name: patroni
data:
  patroni.yml: |
    scope: paws360
    etcd3: {hosts: "etcd-0.etcd:2379,etcd-1.etcd:2379,etcd-2.etcd:2379"}
    bootstrap:
      dcs:
        ttl: 40
        loop_wait: 10
        retry_timeout: 10
        synchronous_mode: quorum
        synchronous_mode_strict: true
        postgresql:
          use_pg_rewind: true
          parameters:
            max_connections: 100
            work_mem: 16MB
      initdb:
        - encoding: UTF8
        - locale: C.UTF-8
        - data-checksums
    postgresql:
      data_dir: /home/postgres/pgdata
      parameters:
        ssl: "on"
        ssl_cert_file: /tls/tls.crt
        ssl_key_file: /tls/tls.key
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: patroni
spec:
  serviceName: patroni
  replicas: 3
  selector:
    matchLabels: {app: patroni}
  template:
    metadata:
      labels: {app: patroni}
    spec:
      containers:
        - name: patroni
          image: ghcr.io/zalando/spilo-17:4.1-p1
          command: [patroni, /etc/patroni/patroni.yml]
          env:
            - {name: PATRONI_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: PATRONI_SUPERUSER_PASSWORD, valueFrom: {secretKeyRef: {name: patroni, key: superuser}}}
            - {name: PATRONI_REPLICATION_PASSWORD, valueFrom: {secretKeyRef: {name: patroni, key: replication}}}
          resources:
            limits: {cpu: "2", memory: 2Gi}
          volumeMounts:
            - {name: config, mountPath: /etc/patroni}
            - {name: tls, mountPath: /tls}
            - {name: data, mountPath: /home/postgres}
      volumes:
        - name: config
          configMap: {name: patroni}
        - name: tls
          secret: {secretName: postgres-tls}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 20Gi}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: etcd
spec:
  serviceName: etcd
  replicas: 3
  selector:
    matchLabels: {app: etcd}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      containers:
        - name: etcd
          image: quay.io/coreos/etcd:v3.5.16
          env:
            - {name: NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          command:
            - etcd
            - --name=$(NAME)
            - --data-dir=/data
            - --listen-client-urls=http://0.0.0.0:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --advertise-client-urls=http://$(NAME).etcd:2379
            - --initial-advertise-peer-urls=http://$(NAME).etcd:2380
            - --initial-cluster=etcd-0=http://etcd-0.etcd:2380,etcd-1=http://etcd-1.etcd:2380,etcd-2=http://etcd-2.etcd:2380
          resources:
            limits: {cpu: "1", memory: 1Gi}
          volumeMounts:
            - {name: data, mountPath: /data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 5Gi}}
