#!/usr/bin/env bash
# Ensures that this machine runs programs for arm64, also in containers. On Debian and Ubuntu, as root, the script
# installs QEMU and registers it with the kernel until the next boot.
set -euo pipefail

readonly formats=/proc/sys/fs/binfmt_misc

case $(uname -m) in aarch64 | arm64) exit 0 ;; esac
if [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
  export DEBIAN_FRONTEND=noninteractive
  { apt-get update -qq && apt-get install -y -qq --no-install-recommends qemu-user-static arch-test; } >/dev/null
  # systemd does both where it runs.
  [ -e $formats/register ] || mount -t binfmt_misc binfmt_misc $formats
  [ -e $formats/qemu-aarch64 ] || grep -h '^:' /usr/lib/binfmt.d/qemu-aarch64.conf >$formats/register
fi
[ -e $formats/qemu-aarch64 ] && exit 0
printf '[SYSTEM] ERR_SYS_017: this machine cannot run programs for arm64 | %s\n' \
  "Install qemu-user-static and arch-test, then run this again" >&2
exit 3
