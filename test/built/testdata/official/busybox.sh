# Replaces the programs that BusyBox has by it, and removes the package manager.
set -e
apt-get update
apt-get install -y --no-install-recommends busybox
for name in $(busybox --list); do
  if [ "$name" != busybox ] && [ -e "/usr/bin/$name" ]; then busybox ln -sf busybox "/usr/bin/$name"; fi
done
rm /usr/bin/apt* /usr/bin/dpkg*
