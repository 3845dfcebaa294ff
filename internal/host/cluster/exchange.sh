# Lets the containers of a node start again on other data. "stop" kills those that use the volumes of a namespace, and
# keeps them from starting. "continue" gives them the folders that are there now. If nobody calls it, it runs by itself
# after a minute. Arguments: the step, the folder of all volumes, and the namespace.
set -euo pipefail
step=$1 folder=$2 namespace=$3
volumes='/volumes/kubernetes.io~local-volume/'

# Prints where the volumes of the namespace are mounted for pods, each with the name of its claim.
mounted() {
  local point claim
  awk -v volumes="$volumes" 'index($5, volumes) {print $5}' /proc/self/mountinfo | while read -r point; do
    claim=${point##*/"pawskind-$namespace-"}
    [ "$claim" = "$point" ] || [ ! -d "$folder/$namespace/$claim" ] || echo "$point $claim"
  done
}

# Prints the first process of each container that has one of the volumes.
users() {
  local process
  ctr -n k8s.io containers ls -q "labels.\"io.kubernetes.pod.namespace\"==$namespace" | sort >"$work/wanted"
  ctr -n k8s.io tasks ls | awk '$3 == "RUNNING" {print $1, $2}' | sort | join "$work/wanted" - | cut -d ' ' -f 2 |
    while read -r process; do
      ! grep -qF -f "$work/sources" "/proc/$process/mountinfo" 2>/dev/null || echo "$process"
    done
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
case $step in
  stop)
    systemctl stop pawskind-exchange.timer 2>/dev/null || true
    systemd-run --quiet --unit=pawskind-exchange --on-active=60 --collect \
      bash "$0" continue "$folder" "$namespace"
    systemctl stop kubelet
    # The device and the path on it are the same in the containers, which can also have a folder of the volume.
    mounted | while read -r point _; do
      awk -v point="$point" '$5 == point {print " " $3 " " $4 " "; print " " $3 " " $4 "/"}' /proc/self/mountinfo
    done >"$work/sources"
    if [ -s "$work/sources" ]; then
      users >"$work/users"
      mapfile -t processes <"$work/users"
      [ ${#processes[@]} = 0 ] || kill -KILL "${processes[@]}" 2>/dev/null || true
      for process in "${processes[@]}"; do
        while [ -d "/proc/$process" ]; do sleep 0.02; done
      done
    fi
    ;;
  continue)
    # The kubelet would use these again.
    awk -v volume="/volume-subpaths/pawskind-$namespace-" 'index($5, volume) {print $5}' /proc/self/mountinfo |
      while read -r point; do umount --lazy "$point"; done
    mounted | while read -r point claim; do
      umount --lazy "$point"
      mount --bind "$folder/$namespace/$claim" "$point"
    done
    systemctl start kubelet
    systemctl stop pawskind-exchange.timer 2>/dev/null || true
    ;;
esac
