# Resumes frozen processes. With cgroup v1, they cannot be killed, so their node could neither be stopped nor deleted.
# A fault has frozen them, or runc, which does so for a moment when a container starts. With the argument "last", it
# also ends what starts containers, before the node itself ends.
set -u

frozen() { # prints each freezer file with the word that resumes its processes
  find /sys/fs/cgroup -name freezer.state -exec grep -Lx THAWED {} + 2>/dev/null | sed 's/$/ THAWED/'
  find /sys/fs/cgroup -name cgroup.freeze -exec grep -lx 1 {} + 2>/dev/null | sed 's/$/ 0/'
}

if [ "${1-}" = last ]; then
  systemctl stop kubelet containerd
  pkill -KILL -x runc
fi
[ -n "$(frozen)" ] || exit 0
systemctl stop kubelet  # it would restart the agent,
pkill -KILL -x agent    # and the agent would freeze the processes again
frozen | while read -r file word; do echo "$word" >"$file"; done
