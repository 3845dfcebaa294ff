metadata: {name: default-deny, namespace: shop}
spec:
  podSelector: {}
  policyTypes: [Ingress, Egress]
---
metadata: {name: db, namespace: shop}
spec:
  podSelector: {matchLabels: {pod: db}}
  policyTypes: [Ingress]
  ingress:
  - from:
    - podSelector: {matchLabels: {pod: web}}
    ports:
    - port: 5432
    - port: 6000
      endPort: 6010
    - port: 5353
      protocol: UDP
  - from:
    - namespaceSelector: {matchLabels: {team: watch}}
      podSelector: {matchLabels: {pod: collector}}
    ports:
    - port: metrics
  - from:
    - ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8, 10.1.0.0/16]}
    - ipBlock: {cidr: "::/0"}
---
metadata: {name: web, namespace: shop}
spec:
  podSelector: {matchLabels: {pod: web}}
  policyTypes: [Egress]
  egress:
  - to:
    - podSelector: {matchLabels: {pod: db}}
  - ports:
    - protocol: UDP
      port: 53
