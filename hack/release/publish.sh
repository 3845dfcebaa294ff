#!/usr/bin/env bash
# Publishes the images of all architectures under the version's tag, and the Helm chart, which names them by digest.
# Writes the Homebrew formula and the krew manifests for all archives in the folder.
# Usage: VERSION=v1.2.3 hack/release/publish.sh REGISTRY FOLDER
# The folder contains the archives and, for each architecture, images-ARCH.json by 'pawskind images push -o json'.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

readonly registry=$1 out=$2 version=${VERSION:?}
readonly number=${version#v}
readonly names="etcd patroni patroni-14 patroni-15 patroni-16 patroni-17 patroni-18 redis manager toolbox logs traces metrics"

tool() { go tool -modfile=hack/release/go.mod "$@"; }

# image NAME: joins the image of all architectures under one tag, and prints its reference with the digest.
image() {
  local parts
  parts=$(jq --raw-output --arg name "$1" '.images[] | select(.name == $name) | "--manifest=" + .published' \
    "$out"/images-*.json)
  # shellcheck disable=SC2086 # one argument a line
  tool crane index append --tag "$registry/$1:$number" $parts
}

# chart: packs the chart with the published images as defaults, and pushes it.
chart() {
  local work name ref
  work=$(mktemp -d)
  cp --recursive --dereference charts/pawskind "$work/pawskind"
  for name in $names; do
    ref=$(image "$name")
    printf '%s\n' "$ref" >> "$out/images.txt"
    sed --in-place "s|pawskind.invalid/$name:latest|$ref|" "$work/pawskind/values.yaml"
    if [ "$name" = manager ]; then
      sed --in-place "s|pawskind.invalid/manager|${ref%@*}|; s|digest: \"\"|digest: ${ref#*@}|" "$work/pawskind/values.yaml"
    fi
  done
  if grep 'pawskind.invalid/' "$work/pawskind/values.yaml"; then
    printf 'the chart still names images that are not published\n' >&2
    return 1
  fi
  tool helm package "$work/pawskind" --version "$number" --app-version "$number" --destination "$out"
  tool helm push "$out/pawskind-$number.tgz" "oci://$registry/charts" ${PLAIN_HTTP:+--plain-http}
  rm -r "$work"
}

rm -f "$out/images.txt"
chart
hack/release/manifests.sh "$out"
(cd "$out" && sha256sum pawskind_*.tar.gz "pawskind-$number.tgz" > checksums.txt)
