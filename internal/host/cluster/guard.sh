# Refuses connections to Services that kube-proxy has not set up yet, and to pods that no longer
# exist. Without this, packets leave for the host's network. The connection then hangs, or a
# transparent proxy accepts it and the client keeps it. Also refuses connections of pods
# to other projects. A systemd unit repeats this at every start of the node.
set -eu
guard=/usr/local/bin/pawskind-guard
cat >$guard.new <<'SCRIPT'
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

set -e
# Pods have only IPv4. Policies do not apply to the link-local IPv6 addresses at which they would reach their node.
for setting in /proc/sys/net/ipv6/conf/default/disable_ipv6 /proc/sys/net/ipv6/conf/veth*/disable_ipv6; do
  echo 1 2>/dev/null >"$setting" || [ ! -e "$setting" ]
done
# The nodes and publishers of all projects share a network of the engine. Their addresses change, so the rules name
# their ports: etcd, the API server, kubelet, kube-proxy and the node ports. Other ports stay open for the user's own
# containers, such as a registry. A connection to a Service (DNAT) stays in this cluster, and the gateway is the host.
{
  echo '*filter'
  echo ':PAWSKIND-APART - [0:0]'
  echo '-A PAWSKIND-APART -m conntrack --ctstate ESTABLISHED,RELATED,DNAT -j RETURN'
  for gateway in $(ip -4 route show default | grep ' via ' | cut -d' ' -f3); do
    echo "-A PAWSKIND-APART -d $gateway -j RETURN"
  done
  for network in $(ip -4 route show proto kernel scope link | cut -d' ' -f1 | grep -v '^10\.244\.'); do
    for ports in 2379:2380 6443 10250 10256 30000:32767; do
      echo "-A PAWSKIND-APART -d $network -p tcp --dport $ports -j REJECT --reject-with tcp-reset"
    done
    echo "-A PAWSKIND-APART -d $network -p udp --dport 30000:32767 -j REJECT"
  done
  echo COMMIT
} | iptables-restore -w --noflush
iptables -w -C FORWARD -j PAWSKIND-APART 2>/dev/null || iptables -w -I FORWARD -j PAWSKIND-APART
SCRIPT
if [ "$(cat $guard.new)" = "$(cat $guard 2>/dev/null)" ] && systemctl is-active --quiet pawskind-guard.service; then
  exec rm $guard.new
fi
chmod 0755 $guard.new
systemctl stop pawskind-guard.service 2>/dev/null || true # it is inactive until the new script has run
mv $guard.new $guard
cat >/etc/systemd/system/pawskind-guard.service <<'UNIT'
[Unit]
Description=Refuse connections to Services and pods that are not there, and to other projects
Before=kubelet.service
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/local/bin/pawskind-guard
[Install]
WantedBy=multi-user.target
UNIT
systemctl enable --now pawskind-guard.service
