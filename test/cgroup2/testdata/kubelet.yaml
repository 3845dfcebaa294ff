apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
staticPodPath: /var/lib/pawskind-agent/pods
cgroupDriver: systemd
resolvConf: ""
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
crashLoopBackOff: {maxContainerRestartPeriod: 3s}
