# Starts Redis in a container without a network, and waits until it has loaded its data. The first argument is "copy",
# with the folder of an environment's data, or "file", which reads a dump from the input; the last one is the working
# folder.
set -euo pipefail

# Prints the data folder of the master. The Sentinels of the newest epoch know it. Without any, there is one server.
master() {
  local host
  host=$(for file in "$1"/data-sentinel-*/sentinel.conf; do
    [ -e "$file" ] || continue
    awk '$2 == "config-epoch" {epoch = $4} $2 == "monitor" {host = $4} END {print epoch + 0, host}' "$file"
  done | sort -n | tail -1 | tr -d '"' | cut -d ' ' -f 2 | cut -d . -f 1)
  ls -d "$1/data-${host:-redis-1}"
}

mode=$1 work=${*: -1}
mkdir -p "$work"
appendonly=no
case $mode in
  copy)
    folder=$(master "$2")
    cp --archive --reflink=auto "$folder/." "$work"
    appendonly=yes
    ;;
  file) cat >"$work/dump.rdb" ;;
esac
# Many databases, because a dump with a higher number than that is refused.
redis-server --port "${PORT:-6379}" --bind 127.0.0.1 --dir "$work" --appendonly $appendonly --save '' --databases 1024 \
  --enable-debug-command local >"$work/log" 2>&1 </dev/null &
until redis-cli -p "${PORT:-6379}" ping 2>/dev/null | grep -qx PONG; do # it answers LOADING before
  if ! kill -0 $! 2>/dev/null; then
    tail -3 "$work/log" >&2
    exit 1
  fi
  sleep 0.1
done
