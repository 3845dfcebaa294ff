apiVersion: v1
kind: PersistentVolume
metadata:
  labels:
    app.kubernetes.io/part-of: paws360
  name: pawskind-paws360-data-patroni-1
spec:
  accessModes:
  - ReadWriteOnce
  capacity:
    storage: 5Gi
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    name: data-patroni-1
    namespace: paws360
  local:
    path: /var/local/pawskind/paws360/data-patroni-1
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/os
          operator: In
          values:
          - linux
  persistentVolumeReclaimPolicy: Retain
  storageClassName: pawskind-local
  volumeMode: Filesystem
status: {}
