# With these defaults, the chart installs the same as config/install.yaml.

# The manager's own image. There is no default registry: name the images that you
# built ('pawskind images build') and pushed. The host pawskind.invalid does not exist.
image:
  repository: pawskind.invalid/manager
  tag: latest
  # sha256:... Takes precedence over the tag.
  digest: ""
  # Empty: Kubernetes' default for the tag.
  pullPolicy: ""
imagePullSecrets: []

# The images of the environments' members, by tag or by digest.
relatedImages:
  etcd: pawskind.invalid/etcd:latest
  postgres14: pawskind.invalid/patroni-14:latest
  postgres15: pawskind.invalid/patroni-15:latest
  postgres16: pawskind.invalid/patroni-16:latest
  postgres17: pawskind.invalid/patroni-17:latest
  postgres18: pawskind.invalid/patroni-18:latest
  redis: pawskind.invalid/redis:latest

# Marks the cluster as local: faults are allowed, and a privileged agent on each
# node injects them. On other clusters, faults are refused.
local: false

namespace:
  name: pawskind-system
  # Set to false if the namespace exists or helm creates it (--create-namespace).
  create: true

crds:
  # Install and update the PawsEnvironment definition.
  install: true
  # Keep the definition, and with it all environments, when you uninstall the chart.
  keep: true

# Several managers need leader election.
replicas: 1
leaderElect: true
# Empty: a rolling update. Use {type: Recreate} for one manager without leader election.
strategy: {}

resources:
  requests:
    cpu: 50m
    memory: 64Mi
  limits:
    cpu: "1"
    memory: 256Mi
# GOMEMLIMIT: from here on, Go collects garbage more often. Empty: no limit.
goMemLimit: 60MiB

# Further flags of the manager, such as --zap-log-level=debug.
extraArgs: []

nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
