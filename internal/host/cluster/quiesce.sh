# Stops a node's containers in the order of their dependencies, so that the databases shut down
# cleanly and release their locks: first everything except etcd, then etcd. Kubernetes' own
# containers need no clean shutdown.
set -u
systemctl stop kubelet # it would restart the containers

containers() { # operators and container names, such as ==etcd: prints the process ids of these containers
  local filter ids name
  filter='labels."io.cri-containerd.kind"==container,labels."io.kubernetes.pod.namespace"!=kube-system'
  for name in "$@"; do filter="$filter,labels.\"io.kubernetes.container.name\"$name"; done
  ids=$(ctr -n k8s.io containers ls -q "$filter") 2>/dev/null
  [ -n "$ids" ] || return 0
  ctr -n k8s.io tasks ls 2>/dev/null |
    awk 'NR == FNR {wanted[$1]; next} ($1 in wanted) && $3 == "RUNNING" {print $2}' <(echo "$ids") -
}

alive() { # pid...
  local pid
  for pid in "$@"; do [ -d "/proc/$pid" ] && return 0; done
  return 1
}

# Sends SIGTERM to the processes and waits for them. Redis may wait for replicas that no longer
# exist. After half of the time it gets SIGINT, on which it exits at once. All acknowledged writes
# are in its file by then.
end() { # seconds pid...
  local tenths=$(($1 * 10)) i
  shift
  [ $# -gt 0 ] || return 0
  kill -TERM "$@" 2>/dev/null
  for ((i = 1; i <= tenths; i++)); do
    alive "$@" || return 0
    ((i == tenths / 2)) && kill -INT "$@" 2>/dev/null
    sleep 0.1
  done
}

with_postgres() { # pid of Patroni...: prints those whose PostgreSQL runs
  local pid
  for pid in "$@"; do pgrep --parent "$pid" -x postgres >/dev/null && echo "$pid"; done
}

# Before a replica's Patroni stops PostgreSQL, it waits until the leader no longer needs it for
# commits. But the leader has stopped, so it would wait until the node ends, and PostgreSQL would have
# to recover at the next start. That is why this stops PostgreSQL once the first one, the leader's, has
# ended, or after two seconds if the leader is on another node. The leader's Patroni releases its lock.
end_postgres() { # pid of Patroni...
  local replicas pid i
  [ $# -gt 0 ] || return 0
  kill -TERM "$@" 2>/dev/null
  for ((i = 0; i < 20; i++)); do
    replicas=$(with_postgres "$@")
    [ "$(wc -w <<<"$replicas")" = $# ] || break
    sleep 0.1
  done
  for pid in $replicas; do pkill -INT --parent "$pid" -x postgres; done # a fast shutdown
  for ((i = 0; i < 60; i++)); do
    # shellcheck disable=SC2086 # process ids are words
    [ -n "$(with_postgres $replicas)" ] || break
    sleep 0.1
  done
  # shellcheck disable=SC2086
  [ -z "$replicas" ] || kill -KILL $replicas 2>/dev/null
  for ((i = 0; i < 30; i++)); do
    alive "$@" || return 0
    sleep 0.1
  done
}

# shellcheck disable=SC2046 # process ids are words
end_postgres $(containers '==postgres') &
# shellcheck disable=SC2046
end 6 $(containers '!=etcd' '!=postgres')
wait
# etcd has written to the disk what it acknowledged. Its last member may wait for the others.
# shellcheck disable=SC2046
end 1 $(containers '==etcd')
sync
