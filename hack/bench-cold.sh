#!/usr/bin/env bash
# Compares the Go compile time of a first start, which is most of its duration, with that of another
# revision. Both are compiled without a cache, one after the other. Downloaded modules are kept.
#
# Usage: hack/bench-cold.sh [REVISION]   (default: the parent of HEAD)
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

base=$(git rev-parse --short "${1:-HEAD~1}")
head=$(git rev-parse --short HEAD)
work=$(mktemp -d)
trap 'chmod -R u+w "$work" && rm -rf "$work"' EXIT

# seconds REVISION: prints elapsed, user and system time of compiling it
seconds() {
  mkdir "$work/$1"
  git archive "$1" | tar -x -C "$work/$1"
  (
    cd "$work/$1"
    export XDG_CACHE_HOME="$work/cache-$1" GOCACHE="${BENCH_GOCACHE:-$work/cache-$1/go}"
    TIMEFORMAT='%R %U %S'
    time make --eval='cold: build ; @go run ./hack/nodeimage -build' cold >"$work/$1.log" 2>&1 ||
      { tail -n 20 "$work/$1.log" >&2; exit 1; }
  ) 2>&1
}

echo "Compiling $base and $head without a cache. On 2 cores this takes 15 to 30 minutes each." >&2
for revision in "$base" "$head"; do
  read -r elapsed user system < <(seconds "$revision")
  cpu=$(awk "BEGIN {printf \"%.0f\", $user + $system}")
  printf '%s: %.0f s of CPU time, %.0f s elapsed\n' "$revision" "$cpu" "$elapsed"
  first=${first:-$cpu}
done
awk "BEGIN {printf \"ratio: %.0f %%\n\", 100 * $cpu / $first}"
