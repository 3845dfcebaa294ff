#!/usr/bin/env bash
# Boots a node image under software emulation, without a network. The guest runs FILES/start.sh and powers off.
# Usage: boot.sh IMAGE FILES WORK_FOLDER. It needs root, Docker, qemu-system-x86 and e2fsprogs.
set -euo pipefail
image=$1 files=$2 work=$3

container=$(docker create --entrypoint sh "$image" -c \
  'apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends linux-image-cloud-amd64')
trap 'docker rm -fv "$container" >/dev/null' EXIT
docker start --attach "$container" >"$work/apt.log" 2>&1 || { tail "$work/apt.log" >&2; exit 1; }
mkdir "$work/root"
docker export "$container" | tar -C "$work/root" -x
rm -f "$work/root/.dockerenv" # systemd would take the guest for a container
cp -r "$files" "$work/root/var/lib/pawskind-agent"
mkfs.ext4 -q -d "$work/root" "$work/disk" 4G

options='root=/dev/vda rw console=ttyS0 quiet panic=-1 mitigations=off systemd.mask=kubelet.service'
options+=' systemd.run="/bin/bash /var/lib/pawskind-agent/start.sh"'
options+=' systemd.run_success_action=poweroff-immediate systemd.run_failure_action=poweroff-immediate'
timeout --foreground 20m qemu-system-x86_64 -accel tcg -cpu max -smp 1 -m 2G -nic none -nographic -no-reboot \
  -drive "file=$work/disk,format=raw,if=virtio,cache=unsafe" -append "$options" \
  -kernel "$work"/root/boot/vmlinuz-* -initrd "$work"/root/boot/initrd.img-* </dev/null
