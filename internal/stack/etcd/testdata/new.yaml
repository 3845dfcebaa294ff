apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: etcd
    app.kubernetes.io/part-of: paws360
    paws360.io/component: etcd
    paws360.io/environment: demo
  name: etcd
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
  - name: client
    port: 2379
    protocol: TCP
    targetPort: 2379
  - name: peer
    port: 2380
    protocol: TCP
    targetPort: 2380
  - name: metrics
    port: 2381
    protocol: TCP
    targetPort: 2381
  publishNotReadyAddresses: true
  selector:
    paws360.io/component: etcd
    paws360.io/environment: demo
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: etcd
    app.kubernetes.io/part-of: paws360
    paws360.io/component: etcd
    paws360.io/environment: demo
  name: etcd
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
      paws360.io/component: etcd
      paws360.io/environment: demo
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: v1
data:
  initial-cluster: etcd-1=https://etcd-1.etcd.paws.svc:2380,etcd-2=https://etcd-2.etcd.paws.svc:2380,etcd-3=https://etcd-3.etcd.paws.svc:2380
  initial-cluster-state: new
kind: ConfigMap
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: etcd
    app.kubernetes.io/part-of: paws360
    paws360.io/component: etcd
    paws360.io/environment: demo
  name: etcd-bootstrap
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
    app.kubernetes.io/name: etcd
    app.kubernetes.io/part-of: paws360
    paws360.io/component: etcd
    paws360.io/environment: demo
  name: etcd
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
  podManagementPolicy: Parallel
  replicas: 3
  selector:
    matchLabels:
      paws360.io/component: etcd
      paws360.io/environment: demo
  serviceName: etcd
  template:
    metadata:
      annotations:
        paws360.io/config-hash: b9057d038b14
        paws360.io/trust: e3b0c44298fc
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: pawskind
        app.kubernetes.io/name: etcd
        app.kubernetes.io/part-of: paws360
        paws360.io/component: etcd
        paws360.io/environment: demo
        paws360.io/tier: infra
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paws360.io/component: etcd
                  paws360.io/environment: demo
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - command:
        - /usr/local/bin/member
        - etcd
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
        - name: TLS_DIR
          value: /etc/pawskind/tls/etcd-tls
        - name: PEER_TLS_DIR
          value: /etc/pawskind/tls/etcd-peer-tls
        - name: PEER_NAME
          value: etcd-peer
        - name: ETCDCTL_ENDPOINTS
          value: https://localhost:2379
        - name: ETCDCTL_CACERT
          value: /etc/pawskind/tls/etcd-tls/ca.crt
        - name: ETCDCTL_USER
          value: root
        - name: PATH
          value: /usr/local/bin:/usr/bin:/bin
        image: pawskind/etcd:1
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /livez
            port: 2381
          periodSeconds: 10
          timeoutSeconds: 5
        name: etcd
        ports:
        - containerPort: 2379
          name: client
        - containerPort: 2380
          name: peer
        - containerPort: 2381
          name: metrics
        readinessProbe:
          failureThreshold: 2
          httpGet:
            path: /readyz
            port: 2381
          periodSeconds: 5
          timeoutSeconds: 5
        resources:
          limits:
            cpu: 500m
            memory: 512Mi
          requests:
            cpu: 50m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 300
          httpGet:
            path: /readyz
            port: 2381
          periodSeconds: 1
          timeoutSeconds: 3
        terminationMessagePolicy: FallbackToLogsOnError
        volumeMounts:
        - mountPath: /etc/pawskind/tls/etcd-tls
          name: etcd-tls
          readOnly: true
        - mountPath: /etc/pawskind/tls/etcd-peer-tls
          name: etcd-peer-tls
          readOnly: true
        - mountPath: /run/secrets/paws360
          name: secrets
          readOnly: true
        - mountPath: /data
          name: data
        - mountPath: /bootstrap
          name: bootstrap
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 15
      volumes:
      - name: etcd-tls
        secret:
          defaultMode: 288
          secretName: etcd-tls
      - name: etcd-peer-tls
        secret:
          defaultMode: 288
          secretName: etcd-peer-tls
      - name: secrets
        secret:
          defaultMode: 288
          items:
          - key: ETCD_ROOT_PASSWORD
            path: ETCD_ROOT_PASSWORD
          - key: ETCD_ROOT_PASSWORD.next
            path: ETCD_ROOT_PASSWORD.next
          - key: ETCD_ROOT_PASSWORD.previous
            path: ETCD_ROOT_PASSWORD.previous
          optional: true
          secretName: paws360-credentials
      - configMap:
          name: etcd-bootstrap
        name: bootstrap
  updateStrategy:
    type: OnDelete
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      labels:
        paws360.io/component: etcd
        paws360.io/environment: demo
      name: data
    spec:
      accessModes:
      - ReadWriteOnce
      resources:
        requests:
          storage: 1Gi
