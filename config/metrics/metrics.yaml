# The optional collector of metrics: an engine that reads all services, and the exporters of PostgreSQL and Redis. It runs
# in the environment's namespace, whose name is set when it is installed.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: metrics
  labels:
    app.kubernetes.io/part-of: paws360
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 2Gi
---
apiVersion: v1
kind: Service
metadata:
  name: pawskind-metrics
  labels:
    app.kubernetes.io/part-of: paws360
spec:
  selector:
    app.kubernetes.io/name: pawskind-metrics
  ports:
    - name: http
      port: 8428
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pawskind-metrics
  labels:
    app.kubernetes.io/part-of: paws360
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: pawskind-metrics
  template:
    metadata:
      labels:
        app.kubernetes.io/name: pawskind-metrics
        app.kubernetes.io/part-of: paws360
        paws360.io/tier: monitor
    spec:
      automountServiceAccountToken: false
      # The API server's proxy comes from this node, and the network policies would refuse it on another one.
      nodeSelector:
        node-role.kubernetes.io/control-plane: ""
      tolerations:
        - operator: Exists
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: engine
          image: pawskind.invalid/metrics:latest
          command:
            - victoria-metrics
            - -storageDataPath=/data
            - -retentionPeriod=7d
            - -storage.minFreeDiskSpaceBytes=500MB
            - -memory.allowedBytes=100MiB
            - -promscrape.config=/config/scrape.yaml
            - -promscrape.configCheckInterval=10s
            # Charts show the newest values.
            - -search.latencyOffset=5s
            - -loggerFormat=json
            - -loggerLevel=WARN
          env:
            # Buffers and workers are sized by the number of CPUs.
            - name: GOMAXPROCS
              value: "2"
          ports:
            - name: http
              containerPort: 8428
          readinessProbe:
            httpGet:
              path: /health
              port: http
            periodSeconds: 5
          resources:
            requests:
              cpu: 10m
              memory: 96Mi
            limits:
              cpu: "1"
              memory: 384Mi
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /data
            - name: config
              mountPath: /config
            - name: ca
              mountPath: /ca
        - name: postgres
          image: pawskind.invalid/metrics:latest
          command:
            - prometheus-postgres-exporter
            - --web.listen-address=127.0.0.1:9187
            - --no-collector.wal
            - --no-collector.replication_slot
            - --log.format=json
            - --log.level=error
          env:
            - name: DATA_SOURCE_URI
              value: patroni-leader:5432/postgres?sslmode=verify-full&sslrootcert=/ca/ca.crt
            - name: DATA_SOURCE_USER
              valueFrom:
                secretKeyRef:
                  name: paws360-credentials
                  key: POSTGRES_APP_USER
            - name: DATA_SOURCE_PASS
              valueFrom:
                secretKeyRef:
                  name: paws360-credentials
                  key: POSTGRES_APP_PASSWORD
          resources: &small
            requests:
              cpu: 5m
              memory: 16Mi
            limits:
              cpu: 200m
              memory: 64Mi
          securityContext: *restricted
          volumeMounts: &ca
            - name: ca
              mountPath: /ca
        - name: redis
          image: pawskind.invalid/metrics:latest
          command:
            - prometheus-redis-exporter
            - -web.listen-address=127.0.0.1:9121
            - -redis.addr=
            - -config-command=-
            - -set-client-name=false
            - -tls-ca-cert-file=/ca/ca.crt
            - -log-format=json
          env:
            - name: REDIS_USER
              value: paws360
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: paws360-credentials
                  key: REDIS_PASSWORD
          resources: *small
          securityContext: *restricted
          volumeMounts: *ca
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: metrics
        - name: config
          configMap:
            name: pawskind-metrics
        - name: ca
          configMap:
            name: paws360-ca
