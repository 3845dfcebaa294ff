#!/usr/bin/env bash
# Builds the programs into bin/. The first build compiles all packages and shows its progress.
# Usage: make build, which sets VERSION and Go's flags.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

in_cluster=(./cmd/manager ./cmd/agent ./cmd/member ./cmd/toolbox ./cmd/pause)

build() { # go build's flags...
  go build "$@" -buildvcs=false -ldflags "-s -w -X main.version=$VERSION" -o bin/pawskind ./cmd/pawskind &&
    GOOS=linux go build "$@" -buildvcs=false -ldflags "-s -w" -o bin/ "${in_cluster[@]}"
}

# Shows the progress. Reads the packages that Go starts to compile, one a line.
show() {
  local count=0 shown=0 percent=0 terminal=no line
  [ -t 2 ] && terminal=yes
  while read -r line; do
    case $line in */* | [a-z]*) ;; *) continue ;; esac
    count=$((count + 1)) percent=$((count * 100 / total))
    if [ $terminal = yes ]; then
      printf '\r\033[2K[build] compiling pawskind: package %d of %d (%d %%)' "$count" "$total" "$percent" >&2
    elif [ $((SECONDS - shown)) -ge 15 ]; then
      shown=$SECONDS
      printf '[build] compiling pawskind: package %d of %d (%d %%)\n' "$count" "$total" "$percent" >&2
    fi
  done
  [ $terminal = no ] || printf '\r\033[2K' >&2
}

if [ -x bin/pawskind ]; then
  build
  exit
fi
total=$(go list -deps -f '{{if .Stale}}x{{end}}' ./cmd/pawskind "${in_cluster[@]}" | grep -c x || true)
if [ "$total" -lt 100 ]; then
  build
  exit
fi
printf '[build] The first start compiles pawskind and, without an image registry, Kubernetes and all images.\n' >&2
printf '[build] That takes 15 to 30 minutes on 2 cores. Later starts take about a minute.\n' >&2
log=$(mktemp)
trap 'rm -f "$log"' EXIT
if ! build -v 2> >(tee "$log" | show); then
  tail -n 20 "$log" >&2
  exit 1
fi
