# Refuses connections to Services that kube-proxy has not set up yet, and to pods that no longer
# exist. Without this, packets leave for the host's network. The connection then hangs, or a
# transparent proxy accepts it and the client keeps it. A systemd unit repeats this at every start
# of the node.
set -eu
cat >/usr/local/bin/pawskind-guard <<'SCRIPT'
#!/bin/sh
refuse() { # rule...: inserts it for forwarded packets and for those of the node itself
  for chain in FORWARD OUTPUT; do
    iptables -w -C $chain "$@" 2>/dev/null || iptables -w -I $chain "$@"
  done
}
refuse -d 10.96.0.0/16 -p tcp -j REJECT --reject-with tcp-reset
# DNS queries may hang instead: clients repeat them, but give up at once when they are refused.
refuse -d 10.96.0.0/16 -p udp ! --dport 53 -j REJECT
# For a Service without endpoints, kube-proxy refuses by ICMP. By default the kernel sends a client
# one such message a second, so its other attempts would hang.
sysctl -qw net.ipv4.icmp_ratelimit=0
# This route is wider than those to existing pods. It must not be an unreachable route: those are
# also refused by ICMP, with a rate limit that a container cannot change.
ip route replace 10.244.0.0/16 dev lo metric 4096
refuse -d 10.244.0.0/16 -o lo -j REJECT
refuse -d 10.244.0.0/16 -o lo -p tcp -j REJECT --reject-with tcp-reset
SCRIPT
chmod 0755 /usr/local/bin/pawskind-guard
cat >/etc/systemd/system/pawskind-guard.service <<'UNIT'
[Unit]
Description=Refuse connections to Services and pods that are not there
Before=kubelet.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/local/bin/pawskind-guard
[Install]
WantedBy=multi-user.target
UNIT
systemctl enable --now pawskind-guard.service
