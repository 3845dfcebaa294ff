# Runs in the guest: starts the two pods, and prints the log of the agent's pod until its test has ended.
set -eu
cd /var/lib/pawskind-agent
uname -r
grep cgroup /proc/mounts
sysctl -qw net.ipv4.ip_forward=1
mkdir -p /etc/cni/net.d pods
cp pods.conflist /etc/cni/net.d/
# The hook of this specification is for nodes in containers.
sed -i /base_runtime_spec/d /etc/containerd/config.toml
systemctl start containerd
pause=$(ctr --namespace k8s.io images list --quiet | grep /pause:)
for pod in agent target; do sed "s|PAUSE_IMAGE|$pause|" $pod.yaml >pods/$pod.yaml; done
systemd-run --unit=standalone /usr/bin/kubelet --config="$PWD/kubelet.yaml"
for _ in $(seq 60); do
  log=$(find /var/log/pods -path '*/agent/0.log' 2>/dev/null) || true
  [ -z "$log" ] || break
  sleep 5
done
[ -n "$log" ] || { journalctl --unit=standalone --unit=containerd --lines=60 --no-pager; exit 1; }
sed -uE 's/^[^ ]+ std... . //; /^(PASS|FAIL|panic:.*)$/q' < <(tail -n +1 -f "$log")
sleep 2 # the console is written asynchronously
