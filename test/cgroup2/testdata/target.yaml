apiVersion: v1
kind: Pod
metadata: {name: target}
spec:
  containers:
    - name: server
      image: PAUSE_IMAGE
      command: [/var/lib/pawskind-agent/test]
      env:
        - {name: PAWSKIND_GUEST_ROLE, value: target}
        - {name: POD_UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
      resources: {limits: {memory: 96Mi}}
      volumeMounts:
        - {name: state, mountPath: /var/lib/pawskind-agent}
        - {name: data, mountPath: /data}
  volumes:
    - {name: state, hostPath: {path: /var/lib/pawskind-agent}}
    - {name: data, emptyDir: {medium: Memory, sizeLimit: 8Mi}}
