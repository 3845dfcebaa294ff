apiVersion: v1
data:
  identity-etcd-4: "4"
  initial-cluster: etcd-1=https://etcd-1.etcd.paws.svc:2380,etcd-2=https://etcd-2.etcd.paws.svc:2380,etcd-3=https://etcd-3.etcd.paws.svc:2380,etcd-4=https://etcd-4.etcd.paws.svc:2380
  initial-cluster-state: existing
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
