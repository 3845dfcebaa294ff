apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: course-backend
    app.kubernetes.io/part-of: paws360
    paws360.io/component: course-backend
    paws360.io/environment: demo
  name: course-backend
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
  - name: course-backend
    port: 8080
    protocol: TCP
    targetPort: 8080
  selector:
    paws360.io/component: course-backend
    paws360.io/environment: demo
  type: ClusterIP
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: course-backend
    app.kubernetes.io/part-of: paws360
    paws360.io/component: course-backend
    paws360.io/environment: demo
  name: course-backend
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  replicas: 2
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      paws360.io/component: course-backend
      paws360.io/environment: demo
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
    type: RollingUpdate
  template:
    metadata:
      annotations:
        paws360.io/secrets: e3b0c44298fc
        paws360.io/trust: e3b0c44298fc
        prometheus.io/path: /metrics
        prometheus.io/port: "8080"
        prometheus.io/scrape: "true"
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: pawskind
        app.kubernetes.io/name: course-backend
        app.kubernetes.io/part-of: paws360
        paws360.io/component: course-backend
        paws360.io/environment: demo
        paws360.io/tier: app
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paws360.io/component: course-backend
                  paws360.io/environment: demo
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: DATABASE_PASSWORD
          valueFrom:
            secretKeyRef:
              key: POSTGRES_APP_PASSWORD
              name: paws360-credentials
        - name: DATABASE_URL
          value: jdbc:postgresql://patroni-1.patroni.paws.svc:5432,patroni-2.patroni.paws.svc:5432,patroni-3.patroni.paws.svc:5432/paws360?targetServerType=primary&sslmode=verify-full&sslrootcert=/etc/pawskind/ca/ca.crt
        - name: DATABASE_USERNAME
          valueFrom:
            secretKeyRef:
              key: POSTGRES_APP_USER
              name: paws360-credentials
        - name: ETCD_CACERT
          value: /etc/pawskind/ca/ca.crt
        - name: ETCD_ENDPOINTS
          value: https://etcd-1.etcd.paws.svc:2379,https://etcd-2.etcd.paws.svc:2379,https://etcd-3.etcd.paws.svc:2379
        - name: ETCD_PASSWORD
          valueFrom:
            secretKeyRef:
              key: ETCD_APP_PASSWORD
              name: paws360-credentials
        - name: ETCD_PREFIX
          value: /app/
        - name: ETCD_USERNAME
          valueFrom:
            secretKeyRef:
              key: ETCD_APP_USER
              name: paws360-credentials
        - name: FLAGS
          valueFrom:
            configMapKeyRef:
              key: all
              name: flags
        - name: JWT_SECRET
          valueFrom:
            secretKeyRef:
              key: JWT_SECRET
              name: paws360-credentials
        - name: LOG_LEVEL
          value: debug
        - name: MEMORY
          valueFrom:
            resourceFieldRef:
              divisor: 1Mi
              resource: limits.memory
        - name: NODE
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: PGDATABASE
          value: paws360
        - name: PGHOST
          value: patroni-leader
        - name: PGPASSWORD
          valueFrom:
            secretKeyRef:
              key: POSTGRES_APP_PASSWORD
              name: paws360-credentials
        - name: PGPORT
          value: "5432"
        - name: PGUSER
          valueFrom:
            secretKeyRef:
              key: POSTGRES_APP_USER
              name: paws360-credentials
        - name: PORT
          value: "8080"
        - name: REDIS_HOST
          value: redis-master
        - name: REDIS_MASTER_NAME
          value: mymaster
        - name: REDIS_PASSWORD
          valueFrom:
            secretKeyRef:
              key: REDIS_PASSWORD
              name: paws360-credentials
        - name: REDIS_PORT
          value: "6379"
        - name: REDIS_SENTINELS
          value: sentinel-1.sentinel.paws.svc:26379,sentinel-2.sentinel.paws.svc:26379,sentinel-3.sentinel.paws.svc:26379
        - name: REDIS_SENTINEL_PASSWORD
          valueFrom:
            secretKeyRef:
              key: REDIS_SENTINEL_PASSWORD
              name: paws360-credentials
        - name: REDIS_SENTINEL_USERNAME
          value: paws360
        - name: REDIS_USERNAME
          value: paws360
        - name: TOKEN
          valueFrom:
            secretKeyRef:
              key: one
              name: tokens
              optional: true
        image: pawskind/backend:1
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /health/live
            port: 8080
          periodSeconds: 10
          timeoutSeconds: 3
        name: app
        ports:
        - containerPort: 8080
          name: http
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health/ready
            port: 8080
          periodSeconds: 3
          timeoutSeconds: 3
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
            path: /courses
            port: 8080
          periodSeconds: 1
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: /tmp
          name: mount-0
          readOnly: false
        - mountPath: /etc/pawskind/ca
          name: ca
          readOnly: true
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 20
      volumes:
      - emptyDir: {}
        name: mount-0
      - configMap:
          name: paws360-ca
        name: ca
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: course-backend
    app.kubernetes.io/part-of: paws360
    paws360.io/component: course-backend
    paws360.io/environment: demo
  name: course-backend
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
      paws360.io/component: course-backend
      paws360.io/environment: demo
  unhealthyPodEvictionPolicy: AlwaysAllow
