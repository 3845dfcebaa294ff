apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-etcd
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  egress:
  - ports:
    - port: 2379
      protocol: TCP
    - port: 2380
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: etcd
          paws360.io/environment: demo
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paws360.io/component: etcd
          paws360.io/environment: demo
    ports:
    - port: 2379
      protocol: TCP
    - port: 2380
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/component: postgres
          paws360.io/environment: demo
    ports:
    - port: 2379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: monitor
    ports:
    - port: 2381
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: pawskind-system
      podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind
    ports:
    - port: 2379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind-drill
    ports:
    - port: 2379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/component: ledger
          paws360.io/environment: demo
    ports:
    - port: 2379
      protocol: TCP
  podSelector:
    matchLabels:
      paws360.io/component: etcd
      paws360.io/environment: demo
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-postgres
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  egress:
  - ports:
    - port: 2379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: etcd
          paws360.io/environment: demo
  - ports:
    - port: 5432
      protocol: TCP
    - port: 8008
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: postgres
          paws360.io/environment: demo
  - ports:
    - port: 6443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 172.18.0.2/32
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paws360.io/component: postgres
          paws360.io/environment: demo
    ports:
    - port: 5432
      protocol: TCP
    - port: 8008
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: monitor
    ports:
    - port: 5432
      protocol: TCP
    - port: 8008
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: pawskind-system
      podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind
    ports:
    - port: 5432
      protocol: TCP
    - port: 8008
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind-drill
    ports:
    - port: 5432
      protocol: TCP
    - port: 8008
      protocol: TCP
  - from:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.244.0.0/24
        - 10.244.1.0/24
    - ipBlock:
        cidr: ::/0
        except:
        - fd00:10:244::/64
    ports:
    - port: 5432
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: app
    ports:
    - port: 5432
      protocol: TCP
  podSelector:
    matchLabels:
      paws360.io/component: postgres
      paws360.io/environment: demo
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-redis
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  egress:
  - ports:
    - port: 6379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: redis
          paws360.io/environment: demo
  - ports:
    - port: 26379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: sentinel
          paws360.io/environment: demo
  - ports:
    - port: 6443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 172.18.0.2/32
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paws360.io/component: redis
          paws360.io/environment: demo
    ports:
    - port: 6379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/component: sentinel
          paws360.io/environment: demo
    ports:
    - port: 6379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: monitor
    ports:
    - port: 6379
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: pawskind-system
      podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind
    ports:
    - port: 6379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind-drill
    ports:
    - port: 6379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: app
    ports:
    - port: 6379
      protocol: TCP
  podSelector:
    matchLabels:
      paws360.io/component: redis
      paws360.io/environment: demo
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-sentinel
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  egress:
  - ports:
    - port: 6379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: redis
          paws360.io/environment: demo
  - ports:
    - port: 26379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: sentinel
          paws360.io/environment: demo
  - ports:
    - port: 6443
      protocol: TCP
    to:
    - ipBlock:
        cidr: 172.18.0.2/32
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paws360.io/component: redis
          paws360.io/environment: demo
    ports:
    - port: 26379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/component: sentinel
          paws360.io/environment: demo
    ports:
    - port: 26379
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: pawskind-system
      podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind
    ports:
    - port: 26379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind-drill
    ports:
    - port: 26379
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: app
    ports:
    - port: 26379
      protocol: TCP
  podSelector:
    matchLabels:
      paws360.io/component: sentinel
      paws360.io/environment: demo
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-tier-app
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  egress:
  - ports:
    - port: 5432
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: postgres
          paws360.io/environment: demo
  - ports:
    - port: 6379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: redis
          paws360.io/environment: demo
  - ports:
    - port: 26379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: sentinel
          paws360.io/environment: demo
  - ports:
    - endPort: 65535
      port: 1
      protocol: TCP
    - endPort: 65535
      port: 1
      protocol: UDP
    to:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.244.0.0/24
        - 10.244.1.0/24
        - 172.18.0.2/32
        - 172.18.0.3/32
    - ipBlock:
        cidr: ::/0
        except:
        - fd00:10:244::/64
  - ports:
    - endPort: 65535
      port: 1
      protocol: UDP
    - endPort: 2378
      port: 1
      protocol: TCP
    - endPort: 6442
      port: 2381
      protocol: TCP
    - endPort: 10249
      port: 6444
      protocol: TCP
    - endPort: 65535
      port: 10251
      protocol: TCP
    to:
    - ipBlock:
        cidr: 172.18.0.2/32
    - ipBlock:
        cidr: 172.18.0.3/32
  - ports:
    - port: 8080
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: backend
          paws360.io/environment: demo
  - ports:
    - port: 9000
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: ledger
          paws360.io/environment: demo
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  podSelector:
    matchLabels:
      paws360.io/tier: app
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-app-backend
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: app
    ports:
    - port: 8080
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: pawskind-system
      podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind
    ports:
    - port: 8080
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind-drill
    ports:
    - port: 8080
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: monitor
    ports:
    - port: 8080
      protocol: TCP
  - from:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.244.0.0/24
        - 10.244.1.0/24
    - ipBlock:
        cidr: ::/0
        except:
        - fd00:10:244::/64
    ports:
    - port: 8080
      protocol: TCP
  podSelector:
    matchLabels:
      paws360.io/component: backend
      paws360.io/environment: demo
  policyTypes:
  - Ingress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-app-ledger
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  egress:
  - ports:
    - port: 2379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: etcd
          paws360.io/environment: demo
  ingress:
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: app
    ports:
    - port: 9000
      protocol: TCP
  - from:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: pawskind-system
      podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind
    ports:
    - port: 9000
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/name: pawskind-drill
    ports:
    - port: 9000
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          paws360.io/tier: monitor
    ports:
    - port: 9000
      protocol: TCP
  podSelector:
    matchLabels:
      paws360.io/component: ledger
      paws360.io/environment: demo
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-tier-monitor
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  egress:
  - ports:
    - port: 2381
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: etcd
          paws360.io/environment: demo
  - ports:
    - port: 5432
      protocol: TCP
    - port: 8008
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: postgres
          paws360.io/environment: demo
  - ports:
    - port: 6379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: redis
          paws360.io/environment: demo
  - ports:
    - port: 8080
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: backend
          paws360.io/environment: demo
  - ports:
    - port: 9000
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: ledger
          paws360.io/environment: demo
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  podSelector:
    matchLabels:
      paws360.io/tier: monitor
  policyTypes:
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-drill
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  egress:
  - ports:
    - port: 2379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: etcd
          paws360.io/environment: demo
  - ports:
    - port: 5432
      protocol: TCP
    - port: 8008
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: postgres
          paws360.io/environment: demo
  - ports:
    - port: 6379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: redis
          paws360.io/environment: demo
  - ports:
    - port: 26379
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: sentinel
          paws360.io/environment: demo
  - ports:
    - port: 8080
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: backend
          paws360.io/environment: demo
  - ports:
    - port: 9000
      protocol: TCP
    to:
    - podSelector:
        matchLabels:
          paws360.io/component: ledger
          paws360.io/environment: demo
  - ports:
    - port: 53
      protocol: UDP
    - port: 53
      protocol: TCP
    to:
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: kube-system
      podSelector:
        matchLabels:
          k8s-app: kube-dns
  ingress:
  - from:
    - ipBlock:
        cidr: 0.0.0.0/0
        except:
        - 10.244.0.0/24
        - 10.244.1.0/24
    - ipBlock:
        cidr: ::/0
        except:
        - fd00:10:244::/64
    ports:
    - port: 8084
      protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/name: pawskind-drill
  policyTypes:
  - Ingress
  - Egress
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  labels:
    app.kubernetes.io/instance: demo
    app.kubernetes.io/managed-by: pawskind
    app.kubernetes.io/name: isolation
    app.kubernetes.io/part-of: paws360
    paws360.io/component: isolation
    paws360.io/environment: demo
  name: paws360-default-deny
  namespace: paws
  ownerReferences:
  - apiVersion: paws360.io/v1alpha1
    blockOwnerDeletion: true
    controller: true
    kind: PawsEnvironment
    name: demo
    uid: "1234"
spec:
  podSelector: {}
  policyTypes:
  - Ingress
  - Egress
