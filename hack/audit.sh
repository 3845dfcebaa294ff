#!/usr/bin/env bash
# Checks the dependencies of pawskind and its images (Go, npm, Maven, Debian) for known
# vulnerabilities, and GitHub's schema of workflows for a newer version. If a part cannot be checked, the script
# reports it and fails.
# Usage: hack/audit.sh [go|npm|maven|debian|workflows]...   (default: all)
# Exit status: 0 nothing found, 1 vulnerabilities found, 4 a part was not checked
# GOVULNDB selects another copy of Go's database: a URL, or file:///FOLDER.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit

status=0
report=$(mktemp)
trap 'rm -f "$report"' EXIT

print_result() { # part verdict sentence
  printf '%-7s %-12s %s\n' "$1" "$2" "$3"
}

clean() { print_result "$1" clean "$2"; }

found() { # part sentence: also prints the findings in $report
  print_result "$1" found "$2"
  sed 's/^/          /' "$report"
  status=1
}

not_checked() { # part reason remedy
  print_result "$1" "not checked" "$2 | $3" >&2
  [ "$status" = 1 ] || status=4
}

# Checks the functions that the programs call.
audit_go() {
  local database=${GOVULNDB:-https://vuln.go.dev}
  case $database in
    http*)
      if ! curl -sSf -o /dev/null --max-time 20 "$database/index/db.json" 2>"$report"; then
        audit_go_modules
        not_checked go "the vulnerability database at $database cannot be reached" \
          "Set GOVULNDB to a copy, or run this on a machine with access"
        return
      fi
      ;;
  esac
  audit_go_part "the programs" -db "$database" ./cmd/... ./hack/... ./internal/host/noregistry/...
  # For the node image only the versions of modules are checked. Analysing all calls in Kubernetes takes
  # longer than building it.
  local module
  for module in internal/host/noregistry/node/modules/*/; do
    audit_go_part "$(basename "$module") of the node image" -db "$database" -C "$module" -scan module
  done
}

audit_go_part() { # what arguments...
  local what=$1
  shift
  if go tool -modfile="$PWD/hack/lint/go.mod" govulncheck "$@" >"$report" 2>&1; then
    clean go "govulncheck found nothing in $what"
  elif [ $? = 3 ]; then
    found go "govulncheck found vulnerabilities in $what"
  else
    not_checked go "govulncheck failed for $what: $(tail -n 1 "$report")" "Fix what it reports"
  fi
}

# Finds versions that their authors have retracted, which needs no vulnerability database.
audit_go_modules() {
  local direct
  mapfile -t direct < <(go list -m -f '{{if not (or .Indirect .Main)}}{{.Path}}{{end}}' all)
  if ! go list -m -u -retracted -f '{{if .Retracted}}{{.Path}} {{.Version}}: {{.Retracted}}{{end}}' \
    "${direct[@]}" >"$report" 2>/dev/null; then
    return
  fi
  sed -i '/^$/d' "$report"
  if [ -s "$report" ]; then
    found go "versions that their authors retracted"
  else
    clean go "none of the ${#direct[@]} modules was retracted by its authors (the database itself: see below)"
  fi
}

audit_npm() {
  if ! command -v npm >/dev/null; then
    not_checked npm "npm is not installed" "Install Node.js"
    return
  fi
  audit_npm_in test/apps/frontend
  audit_npm_in internal/command/dashboard/web
}

audit_npm_in() { # folder
  if npm --prefix "$1" audit --package-lock-only --omit=dev >"$report" 2>&1; then
    clean npm "npm audit found nothing in $1"
  elif grep -q 'audit endpoint' "$report"; then
    audit_npm_lock "$1/package-lock.json"
    not_checked npm "the registry does not support audits of $1" "Use another registry"
  else
    found npm "npm audit found vulnerabilities in $1"
  fi
}

# The lock file contains which versions their authors have deprecated.
audit_npm_lock() {
  if node -e '
    const { packages } = JSON.parse(require("fs").readFileSync(process.argv[1], "utf8"))
    for (const [name, p] of Object.entries(packages)) {
      if (p.deprecated) console.log(name, p.version + ":", p.deprecated)
    }
  ' "$1" >"$report" && [ -s "$report" ]; then
    found npm "versions that their authors deprecated"
  else
    clean npm "no version was deprecated by its authors (the registry's audit: see below)"
  fi
}

# There is no public vulnerability database for Maven without an account or a download. Use an installed
# scanner with the images' SBOMs.
audit_maven() {
  local scanner
  for scanner in osv-scanner trivy grype; do
    command -v "$scanner" >/dev/null || continue
    audit_maven_with "$scanner"
    return
  done
  not_checked maven "no vulnerability scanner is installed" \
    "Install osv-scanner, trivy or grype, or use another one with: pawskind images sbom --write sbom"
}

audit_maven_with() {
  local folder arguments
  folder=$(mktemp -d)
  if ! bin/pawskind images sbom backend --write "$folder" >"$report" 2>&1; then
    not_checked maven "$(tail -n 1 "$report")" "Build the image first: pawskind images build backend"
    return
  fi
  case $1 in
    osv-scanner) arguments=(scan source --sbom "$folder/backend.cdx.json") ;;
    trivy) arguments=(sbom --exit-code 1 "$folder/backend.cdx.json") ;;
    grype) arguments=("sbom:$folder/backend.cdx.json" --fail-on low) ;;
  esac
  if "$1" "${arguments[@]}" >"$report" 2>&1; then
    clean maven "$1 found nothing in the backend"
  else
    found maven "$1 found vulnerabilities in the backend, or failed"
  fi
  rm -rf "$folder"
}

# Debian fixes a release with newer packages. An available update fixes a vulnerability or another defect.
audit_debian() {
  local engine ref looked=0
  engine=$(command -v docker || command -v podman) || {
    not_checked debian "no container engine is installed" "Run: make host"
    return
  }
  while read -r ref; do
    # Skip images that do not exist or are not based on Debian.
    "$engine" run --rm --pull=never --entrypoint /usr/bin/dpkg "$ref" --version >/dev/null 2>&1 </dev/null || continue
    looked=1
    audit_debian_image "$engine" "$ref"
  done < <(
    printf 'debian:%s-slim\n' trixie bookworm forky
    bin/pawskind images list -o json | sed -n 's/.*"ref": "\(.*\)".*/\1/p'
  )
  [ "$looked" = 1 ] || not_checked debian "no image is built" "Run: make images"
}

audit_debian_image() { # engine ref
  local name=${2#pawskind.invalid/}
  if ! "$1" run --rm --pull=never --user 0 --entrypoint /bin/sh "$2" \
    -c 'apt-get update -qq && apt-get -s -qq upgrade' >"$report" 2>&1 </dev/null || grep -qE '^(W|E): ' "$report"; then
    not_checked debian "$name: $(grep -E '^(W|E): ' "$report" | head -n 1)" "Check that Debian's mirror can be reached"
    return
  fi
  sed -i -n 's/^Inst \([^ ]*\) \[\([^]]*\)\] (\([^ ]*\) \([^ ]*\).*/\1 \2 -> \3 (\4)/p' "$report"
  if [ -s "$report" ]; then
    found debian "$name: updates are available; install them with: pawskind images build --force"
  else
    clean debian "$name: all packages are up to date"
  fi
}

# GitHub accepts new keys of workflows from time to time. `pawskind ci` knows them from GitHub's schema.
audit_workflows() {
  local folder package=@actions/workflow-parser
  folder=$(mktemp -d)
  if ! (cd "$folder" && npm pack --silent "$package" && tar -xzf ./*.tgz) >"$report" 2>&1; then
    not_checked workflows "$package cannot be fetched: $(tail -n 1 "$report")" "Connect to the network, and install Node.js"
  elif ! PAWSKIND_WORKFLOW_SCHEMA=$folder/package/dist/workflow-v1.0.min.json \
    go test -count=1 -run HasTheKeysOfGitHubs ./internal/command/ci/schema >"$report" 2>&1; then
    found workflows "GitHub's schema has other keys: add them to internal/command/ci/schema/newer.go"
  else
    clean workflows "the schema of workflows has the keys of GitHub's newest"
  fi
  rm -rf "$folder"
}

if [ $# = 0 ]; then set -- go npm maven debian workflows; fi
for part in "$@"; do
  case $part in
    go) audit_go ;;
    npm) audit_npm ;;
    maven) audit_maven ;;
    debian) audit_debian ;;
    workflows) audit_workflows ;;
    *) echo "usage: hack/audit.sh [go|npm|maven|debian|workflows]..." >&2; exit 2 ;;
  esac
done
exit "$status"
