#!/usr/bin/env bash
# Prints the licences and notices of all that is compiled into the programs of a release, and into the dashboard's page.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

section() { printf '\n%s\n%s\n\n' "$1" "${1//?/=}"; }

echo "pawskind contains the following software."
section "Go"
cat "$(go env GOROOT)/LICENSE"
for os in linux darwin; do
  GOOS=$os go list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}} {{.Version}} {{.Dir}}{{end}}{{end}}' ./cmd/...
done | sort -u | while read -r module version folder; do
  section "$module $version"
  files=$(find "$folder" -maxdepth 1 -type f \( -iname 'licen[cs]e*' -o -iname 'copying*' -o -iname 'notice*' \) \
    ! -name '*.go' | sort)
  if [ -z "$files" ]; then
    echo "$module has no file with its licence" >&2
    exit 1
  fi
  while read -r file; do cat "$file"; done <<<"$files"
done
section "The dashboard's page"
sed -n '1,/\*\//p' internal/command/dashboard/web/dist/page.js
