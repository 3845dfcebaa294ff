# VictoriaLogs. Its agents keep the lines while it does not run, so the stack works without it.
apiVersion: v1
kind: Namespace
metadata:
  name: pawskind-logs
  labels:
    app.kubernetes.io/name: pawskind-logs
    app.kubernetes.io/part-of: paws360
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: logs
  namespace: pawskind-logs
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
  name: logs
  namespace: pawskind-logs
  labels:
    app.kubernetes.io/name: pawskind-logs
    app.kubernetes.io/part-of: paws360
spec:
  selector:
    app.kubernetes.io/name: pawskind-logs
  ports:
    - name: http
      port: 9428
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: logs
  namespace: pawskind-logs
  labels:
    app.kubernetes.io/name: pawskind-logs
    app.kubernetes.io/part-of: paws360
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: pawskind-logs
  template:
    metadata:
      labels:
        app.kubernetes.io/name: pawskind-logs
        app.kubernetes.io/part-of: paws360
    spec:
      automountServiceAccountToken: false
      # The API server's proxy comes from this node, and the policy below would refuse it on another one.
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
        - name: logs
          image: pawskind.invalid/logs:latest
          args:
            - -storageDataPath=/data
            - -retentionPeriod=7d
            - -retention.maxDiskSpaceUsageBytes=2GB
            - -storage.minFreeDiskSpaceBytes=2GB
            - -insert.maxLineSizeBytes=1MiB
            - -memory.allowedBytes=200MiB
            - -http.disableCORS
            - -loggerFormat=json
            - -loggerLevel=WARN
          env:
            # Buffers and workers are sized by the number of CPUs.
            - name: GOMAXPROCS
              value: "2"
          ports:
            - name: http
              containerPort: 9428
          readinessProbe:
            httpGet:
              path: /health
              port: http
            periodSeconds: 5
          resources:
            requests:
              cpu: 10m
              memory: 128Mi
            limits:
              cpu: "1"
              memory: 768Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: data
              mountPath: /data
      volumes:
        - name: data
          persistentVolumeClaim:
            claimName: logs
---
# Only agents write lines. The API server's proxy reads them; it reaches every pod of its node.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: logs
  namespace: pawskind-logs
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: pawskind-agent
      ports:
        - port: 9428
          protocol: TCP
