apiVersion: v1
kind: Service
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: frontend
    app.kubernetes.io/part-of: paws360
    paws360.io/component: frontend
    paws360.io/environment: demo
  name: frontend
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
  - name: frontend
    nodePort: 30300
    port: 3000
    protocol: TCP
    targetPort: 3000
  selector:
    paws360.io/component: frontend
    paws360.io/environment: demo
  type: NodePort
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: frontend
    app.kubernetes.io/part-of: paws360
    paws360.io/component: frontend
    paws360.io/environment: demo
  name: frontend
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  replicas: 1
  revisionHistoryLimit: 2
  selector:
    matchLabels:
      paws360.io/component: frontend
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
      labels:
        app.kubernetes.io/instance: demo
        app.kubernetes.io/managed-by: pawskind
        app.kubernetes.io/name: frontend
        app.kubernetes.io/part-of: paws360
        paws360.io/component: frontend
        paws360.io/environment: demo
        paws360.io/tier: app
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  paws360.io/component: frontend
                  paws360.io/environment: demo
              topologyKey: kubernetes.io/hostname
            weight: 100
      automountServiceAccountToken: false
      containers:
      - env:
        - name: COURSE_BACKEND_URL
          value: http://course-backend:8080
        - name: PORT
          value: "3000"
        image: pawskind/frontend:1
        livenessProbe:
          failureThreshold: 6
          httpGet:
            path: /health/live
            port: 3000
          periodSeconds: 10
          timeoutSeconds: 3
        name: app
        ports:
        - containerPort: 3000
          name: http
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /health/ready
            port: 3000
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
            path: /health/ready
            port: 3000
          periodSeconds: 1
          timeoutSeconds: 3
        volumeMounts:
        - mountPath: /tmp
          name: mount-0
          readOnly: false
        - mountPath: /etc/pawskind/ca
          name: ca
          readOnly: true
        - mountPath: /etc/site
          name: files-0
          readOnly: true
        - mountPath: /etc/other.conf
          name: files-1
          readOnly: true
          subPath: other.conf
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
      - name: files-0
        secret:
          defaultMode: 292
          items:
          - key: "0"
            path: a.conf
          - key: "1"
            path: b/c.conf
          secretName: site
      - name: files-1
        secret:
          defaultMode: 292
          secretName: site
