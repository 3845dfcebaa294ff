apiVersion: kind.x-k8s.io/v1alpha4
containerdConfigPatches:
- |
  [plugins."io.containerd.cri.v1.runtime"]
    stats_collect_period = "1h"
    stats_retention_period = "2h"
- |
  [plugins."io.containerd.grpc.v1.cri"]
    restrict_oom_score_adj = true
kind: Cluster
kubeadmConfigPatches:
- |
  kind: KubeletConfiguration
  serializeImagePulls: false
- |
  kind: ClusterConfiguration
  apiVersion: kubeadm.k8s.io/v1beta4
  etcd:
    local:
      extraArgs:
      - {name: unsafe-no-fsync, value: "true"}
- |
  kind: KubeProxyConfiguration
  apiVersion: kubeproxy.config.k8s.io/v1alpha1
  iptables:
    minSyncPeriod: 100ms
  nftables:
    minSyncPeriod: 100ms
- |
  kind: KubeletConfiguration
  failCgroupV1: false
- |
  kind: InitConfiguration
  nodeRegistration:
    taints: []
name: pawskind
networking: {}
nodes:
- extraMounts:
  - containerPath: /var/local/pawskind
    hostPath: /home/me/project/.local/data/pawskind
  - containerPath: /var/local/pawskind-owner/home/me/project/.local/data/pawskind
    hostPath: /home/me/project/.local/data/pawskind
    readOnly: true
  - containerPath: /var/local/pawskind-checkout/abc
    hostPath: /home/me/project/.local/data/pawskind
    readOnly: true
  image: kindest/node:v1
  role: control-plane
- extraMounts:
  - containerPath: /var/local/pawskind
    hostPath: /home/me/project/.local/data/pawskind
  - containerPath: /var/local/pawskind-owner/home/me/project/.local/data/pawskind
    hostPath: /home/me/project/.local/data/pawskind
    readOnly: true
  - containerPath: /var/local/pawskind-checkout/abc
    hostPath: /home/me/project/.local/data/pawskind
    readOnly: true
  image: kindest/node:v1
  role: worker
- extraMounts:
  - containerPath: /var/local/pawskind
    hostPath: /home/me/project/.local/data/pawskind
  - containerPath: /var/local/pawskind-owner/home/me/project/.local/data/pawskind
    hostPath: /home/me/project/.local/data/pawskind
    readOnly: true
  - containerPath: /var/local/pawskind-checkout/abc
    hostPath: /home/me/project/.local/data/pawskind
    readOnly: true
  image: kindest/node:v1
  role: worker
