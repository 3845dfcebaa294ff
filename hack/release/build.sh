#!/usr/bin/env bash
# Builds the archives of a release: one program for each platform, which carries all that it builds images from.
# images/published.json, or the file in PUBLISHED, names published images. The programs pull those.
# For a version such as v1.2.3, it also writes the Homebrew formula and the krew manifests.
# Usage: [VERSION=v1.2.3] [PLATFORMS="linux/amd64 ..."] hack/release/build.sh [FOLDER], by default dist/
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

readonly out=${1:-dist}
readonly platforms=${PLATFORMS:-linux/amd64 linux/arm64 darwin/amd64 darwin/arm64}
readonly published=${PUBLISHED:-images/published.json}
readonly version=${VERSION:-$(git describe --tags --always)}
export CGO_ENABLED=0 GOFLAGS=${GOFLAGS:--trimpath -gcflags=all=-dwarf=false}

work=$(mktemp -d)
trap 'rm -rf "$work" internal/host/release/packed.*' EXIT

# pack_sources ARCH: packs the sources, and the programs that run in the cluster, which is always Linux.
pack_sources() {
  rm -rf "$work/sources"
  mkdir -p "$work/sources/bin"
  git ls-files -z -- . ':!docs' ':!test' ':!.github' ':!.ci' ':!*.txtar' | xargs -0 cp --parents -t "$work/sources"
  if [ -e "$published" ]; then
    cp "$published" "$work/sources/images/published.json"
  fi
  GOOS=linux GOARCH=$1 go build -buildvcs=false -ldflags "-s -w" -o "$work/sources/bin/" \
    ./cmd/manager ./cmd/agent ./cmd/member ./cmd/toolbox ./cmd/pause
  tar --create --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner --directory "$work/sources" . |
    gzip -n > internal/host/release/packed.tar.gz
  sha256sum internal/host/release/packed.tar.gz | cut -c1-12 > internal/host/release/packed.sha256
}

mkdir -p "$out"
hack/release/notices.sh > "$work/NOTICES"
for platform in $platforms; do
  os=${platform%/*} arch=${platform#*/}
  printf '[release] %s\n' "$platform" >&2
  pack_sources "$arch"
  GOOS=$os GOARCH=$arch go build -tags release -buildvcs=false -ldflags "-s -w -X main.version=$version" \
    -o "$work/pawskind" ./cmd/pawskind
  cp LICENSE README.md "$work"
  tar --create --gzip --owner=0 --group=0 --file "$out/pawskind_${version}_${os}_$arch.tar.gz" \
    --directory "$work" pawskind LICENSE NOTICES README.md
done
(cd "$out" && sha256sum pawskind_*.tar.gz > checksums.txt)
if [[ $version =~ ^v[0-9]+\.[0-9]+\.[0-9]+ ]]; then
  VERSION=$version hack/release/manifests.sh "$out"
else
  printf '[release] no Homebrew formula and krew manifests: %s is no version such as v1.2.3\n' "$version" >&2
fi
