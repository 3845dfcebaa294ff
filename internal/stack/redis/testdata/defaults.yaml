apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: paws360
    paws360.io/component: redis
    paws360.io/environment: demo
  name: redis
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
  - name: redis
    port: 6379
    protocol: TCP
    targetPort: 6379
  publishNotReadyAddresses: true
  selector:
    paws360.io/component: redis
    paws360.io/environment: demo
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: sentinel
    app.kubernetes.io/part-of: paws360
    paws360.io/component: sentinel
    paws360.io/environment: demo
  name: sentinel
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
  - name: sentinel
    port: 26379
    protocol: TCP
    targetPort: 26379
  publishNotReadyAddresses: true
  selector:
    paws360.io/component: sentinel
    paws360.io/environment: demo
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: paws360
    paws360.io/component: redis
    paws360.io/environment: demo
  name: redis-master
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
  - name: redis
    port: 6379
    protocol: TCP
    targetPort: 6379
  selector:
    paws360.io/component: redis
    paws360.io/environment: demo
    paws360.io/role: master
  type: ClusterIP
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: paws360
    paws360.io/component: redis
    paws360.io/environment: demo
  name: redis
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
      paws360.io/component: redis
      paws360.io/environment: demo
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: sentinel
    app.kubernetes.io/part-of: paws360
    paws360.io/component: sentinel
    paws360.io/environment: demo
  name: sentinel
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
      paws360.io/component: sentinel
      paws360.io/environment: demo
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
data:
  settings.json: |
    {
      "Quorum": 2,
      "DownAfterMilliseconds": 5000,
      "Sentinels": 3,
      "Parameters": "",
      "Users": {
        "redis": [
          {
            "Name": "paws360",
            "Key": "REDIS_PASSWORD",
            "Rules": "~* &[^_]* &_[^_]* &__[^s]* (&* +subscribe +psubscribe) +@all -@admin -@dangerous +info +keys +role +sort +sort_ro -function|flush +flushdb +flushall +swapdb +restore +client|list +config|get -waitaof"
          },
          {
            "Name": "replication",
            "Key": "REDIS_REPLICATION_PASSWORD",
            "Rules": "+ping +replconf +psync"
          },
          {
            "Name": "sentinel",
            "Key": "REDIS_MONITOR_PASSWORD",
            "Rules": "&* +multi +exec +ping +info +role +slaveof +replicaof +publish +subscribe +config|rewrite +client|setname +client|kill +script|kill"
          },
          {
            "Name": "operator",
            "Key": "REDIS_OPERATOR_PASSWORD",
            "Rules": "+ping +info +role +dbsize +replicaof +config|get +config|set +client|setname +client|pause +client|unpause +client|kill +acl|setuser +acl|getuser +slowlog|get"
          },
          {
            "Name": "pipeline",
            "Key": "REDIS_OPERATOR_PASSWORD",
            "Rules": "~pawskind:ci* +ping +select +get +set +del +keys +sadd +srem +sismember +dbsize +flushdb +acl|setuser +acl|deluser +acl|users"
          }
        ],
        "sentinel": [
          {
            "Name": "paws360",
            "Key": "REDIS_SENTINEL_PASSWORD",
            "Rules": "&* +ping +info +role +command +client|setname +client|setinfo +client|id +subscribe +psubscribe +unsubscribe +punsubscribe +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels"
          },
          {
            "Name": "sentinel",
            "Key": "REDIS_MONITOR_PASSWORD",
            "Rules": "&* +ping +publish +subscribe +client|setname +sentinel|is-master-down-by-addr"
          },
          {
            "Name": "operator",
            "Key": "REDIS_OPERATOR_PASSWORD",
            "Rules": "+ping +info +client|setname +sentinel +acl|setuser +acl|getuser"
          }
        ]
      }
    }
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: paws360
    paws360.io/component: redis
    paws360.io/environment: demo
  name: redis-settings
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
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: paws360
    paws360.io/component: redis
    paws360.io/environment: demo
  name: redis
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
      paws360.io/component: redis
      paws360.io/environment: demo
  serviceName: redis
  template:
    metadata:
      annotations:
        paws360.io/config-hash: (a hash)
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: pawskind
        app.kubernetes.io/name: redis
        app.kubernetes.io/part-of: paws360
        paws360.io/component: redis
        paws360.io/environment: demo
        paws360.io/tier: infra
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paws360.io/component: redis
                  paws360.io/environment: demo
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: true
      containers:
      - command:
        - /usr/local/bin/member
        - redis
        - start
        env:
        - name: MIN_REPLICAS_TO_WRITE
          value: "1"
        - name: MAXMEMORY
          value: "161061273"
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
        image: pawskind/redis:8
        lifecycle:
          preStop:
            exec:
              command:
              - /usr/local/bin/member
              - redis
              - stop
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: 6379
          timeoutSeconds: 3
        name: redis
        ports:
        - containerPort: 6379
          name: redis
          protocol: TCP
        readinessProbe:
          failureThreshold: 2
          periodSeconds: 5
          tcpSocket:
            port: 6379
          timeoutSeconds: 3
        resources:
          limits:
            cpu: 250m
            memory: 256Mi
          requests:
            cpu: 25m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          exec:
            command:
            - /usr/local/bin/member
            - redis
            - ping
          failureThreshold: 3600
          periodSeconds: 1
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/pawskind/redis
          name: settings
          readOnly: true
        - mountPath: /run/secrets/paws360
          name: secrets
          readOnly: true
        - mountPath: /tmp
          name: tmp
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
      terminationGracePeriodSeconds: 40
      volumes:
      - configMap:
          name: redis-settings
        name: settings
      - name: secrets
        secret:
          defaultMode: 288
          items:
          - key: REDIS_PASSWORD
            path: REDIS_PASSWORD
          - key: REDIS_PASSWORD.next
            path: REDIS_PASSWORD.next
          - key: REDIS_PASSWORD.previous
            path: REDIS_PASSWORD.previous
          - key: REDIS_REPLICATION_PASSWORD
            path: REDIS_REPLICATION_PASSWORD
          - key: REDIS_REPLICATION_PASSWORD.next
            path: REDIS_REPLICATION_PASSWORD.next
          - key: REDIS_REPLICATION_PASSWORD.previous
            path: REDIS_REPLICATION_PASSWORD.previous
          - key: REDIS_MONITOR_PASSWORD
            path: REDIS_MONITOR_PASSWORD
          - key: REDIS_MONITOR_PASSWORD.next
            path: REDIS_MONITOR_PASSWORD.next
          - key: REDIS_MONITOR_PASSWORD.previous
            path: REDIS_MONITOR_PASSWORD.previous
          - key: REDIS_OPERATOR_PASSWORD
            path: REDIS_OPERATOR_PASSWORD
          - key: REDIS_OPERATOR_PASSWORD.next
            path: REDIS_OPERATOR_PASSWORD.next
          - key: REDIS_OPERATOR_PASSWORD.previous
            path: REDIS_OPERATOR_PASSWORD.previous
          - key: REDIS_OPERATOR_PASSWORD
            path: REDIS_OPERATOR_PASSWORD
          - key: REDIS_OPERATOR_PASSWORD.next
            path: REDIS_OPERATOR_PASSWORD.next
          - key: REDIS_OPERATOR_PASSWORD.previous
            path: REDIS_OPERATOR_PASSWORD.previous
          optional: true
          secretName: paws360-credentials
      - emptyDir: {}
        name: tmp
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        paws360.io/component: redis
        paws360.io/environment: demo
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: sentinel
    app.kubernetes.io/part-of: paws360
    paws360.io/component: sentinel
    paws360.io/environment: demo
  name: sentinel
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
      paws360.io/component: sentinel
      paws360.io/environment: demo
  serviceName: sentinel
  template:
    metadata:
      annotations:
        paws360.io/config-hash: (a hash)
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: pawskind
        app.kubernetes.io/name: sentinel
        app.kubernetes.io/part-of: paws360
        paws360.io/component: sentinel
        paws360.io/environment: demo
        paws360.io/tier: infra
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paws360.io/component: sentinel
                  paws360.io/environment: demo
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: true
      containers:
      - command:
        - /usr/local/bin/member
        - sentinel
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
        image: pawskind/redis:8
        livenessProbe:
          failureThreshold: 6
          periodSeconds: 10
          tcpSocket:
            port: 26379
          timeoutSeconds: 3
        name: sentinel
        ports:
        - containerPort: 26379
          name: sentinel
          protocol: TCP
        readinessProbe:
          failureThreshold: 2
          periodSeconds: 5
          tcpSocket:
            port: 26379
          timeoutSeconds: 3
        resources:
          limits:
            cpu: 100m
            memory: 128Mi
          requests:
            cpu: 10m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          periodSeconds: 1
          tcpSocket:
            port: 26379
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: /data
          name: data
        - mountPath: /etc/pawskind/redis
          name: settings
          readOnly: true
        - mountPath: /run/secrets/paws360
          name: secrets
          readOnly: true
        - mountPath: /tmp
          name: tmp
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
      terminationGracePeriodSeconds: 40
      volumes:
      - configMap:
          name: redis-settings
        name: settings
      - name: secrets
        secret:
          defaultMode: 288
          items:
          - key: REDIS_SENTINEL_PASSWORD
            path: REDIS_SENTINEL_PASSWORD
          - key: REDIS_SENTINEL_PASSWORD.next
            path: REDIS_SENTINEL_PASSWORD.next
          - key: REDIS_SENTINEL_PASSWORD.previous
            path: REDIS_SENTINEL_PASSWORD.previous
          - key: REDIS_MONITOR_PASSWORD
            path: REDIS_MONITOR_PASSWORD
          - key: REDIS_MONITOR_PASSWORD.next
            path: REDIS_MONITOR_PASSWORD.next
          - key: REDIS_MONITOR_PASSWORD.previous
            path: REDIS_MONITOR_PASSWORD.previous
          - key: REDIS_OPERATOR_PASSWORD
            path: REDIS_OPERATOR_PASSWORD
          - key: REDIS_OPERATOR_PASSWORD.next
            path: REDIS_OPERATOR_PASSWORD.next
          - key: REDIS_OPERATOR_PASSWORD.previous
            path: REDIS_OPERATOR_PASSWORD.previous
          optional: true
          secretName: paws360-credentials
      - emptyDir: {}
        name: tmp
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        paws360.io/component: sentinel
        paws360.io/environment: demo
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 64Mi
