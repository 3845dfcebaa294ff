#!/bin/sh
set -e
if [ "$(id -u)" = 0 ]; then exec gosu valkey "$0" "$@"; fi
exec "$@" --loadmodule /usr/lib/valkey/greeting.so hello
