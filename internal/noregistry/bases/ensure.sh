#!/usr/bin/env bash
# Ensures that the engine has debian:<suite>-slim. If it is missing, the script pulls it, or else
# builds it from Debian's packages. PAWSKIND_OFFLINE=1 skips the pull.
# With arm64, it is arm64v8/debian:<suite>-slim, whose programs this machine must be able to run.
# Usage: [ENGINE=docker|podman] ensure.sh trixie|bookworm|forky [arm64]
set -euo pipefail

suite=${1:?usage: ensure.sh trixie|bookworm|forky}
engine=${ENGINE:-docker}
ref="docker.io/library/debian:$suite-slim"
cache="${XDG_CACHE_HOME:-$HOME/.cache}/pawskind/base"
archive="$cache/$suite-slim.tar"
architecture=${2:-}
if [ "$architecture" = arm64 ]; then
  ref="docker.io/arm64v8/debian:$suite-slim" archive="$cache/$suite-slim-arm64.tar"
fi

fail() { # code exit what remedy
  printf '[IMAGE] %s: %s | %s\n' "$1" "$3" "$4" >&2
  exit "$2"
}

install_mmdebstrap() {
  command -v mmdebstrap >/dev/null && return
  if [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
    fail ERR_IMAGE_001 4 "$ref does not exist and cannot be pulled" \
      "Connect to a registry, or install mmdebstrap"
  fi
  export DEBIAN_FRONTEND=noninteractive
  apt-get install -y -qq --no-install-recommends mmdebstrap >/dev/null 2>&1 ||
    { apt-get update -qq && apt-get install -y -qq --no-install-recommends mmdebstrap; } >/dev/null
}

# Builds the image without the files that other images delete after installing packages. This way no layer
# deletes files of the base, and layers can be unpacked into a node image. The fixed dates make the image's
# id reproducible.
make_archive() {
  local work layer merged=()
  install_mmdebstrap
  architecture=${architecture:-$(dpkg --print-architecture)}
  mkdir -p "$cache"
  work=$(mktemp -d "$cache/.$suite-XXXXXX")
  # shellcheck disable=SC2064 # expand it now
  trap "rm -rf '$work'" EXIT
  # By default, bookworm merges /usr with a package that depends on Perl.
  if [ "$suite" = bookworm ]; then
    merged=(--hook-dir=/usr/share/mmdebstrap/hooks/merged-usr --include=usr-is-merged)
  fi
  # The packages of a testing release expire after a week. If this machine's own apt accepts older ones, as behind a
  # mirror that is updated rarely, the image does, too.
  if [ "$suite" = forky ] && apt-config dump 2>/dev/null | grep -qi '^Acquire::Check-Valid-Until "\(false\|no\|0\)"'; then
    merged+=(--aptopt='Acquire::Check-Valid-Until "false"')
  fi
  # shellcheck disable=SC2016 # mmdebstrap's own shell expands it
  SOURCE_DATE_EPOCH=1767225600 mmdebstrap --variant=minbase --skip=output/dev "${merged[@]}" \
    --architectures="$architecture" \
    --aptopt='Acquire::Retries "3"' --aptopt='APT::Install-Recommends "false"' \
    --dpkgopt='force-unsafe-io' --dpkgopt='path-exclude=/usr/share/man/*' \
    --dpkgopt='path-exclude=/usr/share/locale/*' \
    --dpkgopt='path-exclude=/usr/share/info/*' \
    --dpkgopt='path-exclude=/usr/share/doc/*' \
    --customize-hook='cd "$1" && rm -rf usr/share/doc/* var/cache/apt/* var/cache/debconf/* var/cache/ldconfig' \
    --customize-hook='cd "$1" && rm -rf var/lib/apt/lists/* var/log/* etc/hostname etc/resolv.conf' \
    "$suite" "$work/layer.tar" >"$work/log" 2>&1 ||
    fail ERR_IMAGE_002 4 "building $ref failed: $(sed -n '/^E: /{s///p;q}' "$work/log")" \
      "Check that Debian's package mirror can be reached and is up to date, then run this again"
  tar --delete -f "$work/layer.tar" ./var/lib/apt/lists/lock ./var/lib/apt/lists/partial
  layer=$(sha256sum "$work/layer.tar" | cut -d' ' -f1)
  cat >"$work/config.json" <<JSON
{"architecture":"$architecture","os":"linux","created":"2026-01-01T00:00:00Z",\
"config":{"Cmd":["bash"],"Env":["PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"]},\
"rootfs":{"type":"layers","diff_ids":["sha256:$layer"]},\
"history":[{"created":"2026-01-01T00:00:00Z","created_by":"mmdebstrap $suite"}]}
JSON
  cat >"$work/manifest.json" <<JSON
[{"Config":"config.json","RepoTags":["$ref"],"Layers":["layer.tar"]}]
JSON
  tar -C "$work" -cf "$work/image.tar" manifest.json config.json layer.tar
  mv "$work/image.tar" "$archive"
}

"$engine" image inspect "$ref" >/dev/null 2>&1 && exit 0
[ "${PAWSKIND_OFFLINE:-}" != 1 ] &&
  timeout 60 "$engine" pull -q ${architecture:+"--platform=linux/$architecture"} "$ref" >/dev/null 2>&1 && exit 0
[ -s "$archive" ] || make_archive
"$engine" load -q -i "$archive" >/dev/null
