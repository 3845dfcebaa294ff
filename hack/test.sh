#!/usr/bin/env bash
# Runs the static checks and all tests that are in no slice of test/ledger.tsv: unit tests, API tests with a real API
# server, and the core of the end-to-end tests, on a real cluster with a real browser.
# Usage: make test
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

step() { printf '\n== %s (%ds)\n' "$1" "$SECONDS"; }

step "tools"
hack/host/tools.sh

# Installing packages leaves a core to the compiler of the node's programs.
step "images"
make --no-print-directory --jobs=2 images node-image

step "types, vet and shell scripts"
bin/pawskind ci --job lint

step "tests without a cluster"
KUBEBUILDER_ASSETS=$(go run ./hack/nodeimage -assets)
export KUBEBUILDER_ASSETS
# An end-to-end test runs test/security on its stack.
bin/runtests core unit -timeout=20m $(go list ./... | grep -Ev '/test/(e2e|defects|security)$')

# These take minutes to compile, and get the CPU while the tests on a cluster wait.
beside() {
  echo 19 2>/dev/null >"/proc/$$/autogroup" || true
  renice -n 19 $$ >/dev/null
  make --no-print-directory lint
  go -C test/chart test -vet=off ./... # the chart and kustomize have the same output
  for generator in controller-gen kustomize; do go tool -modfile=hack/tools/go.mod -n $generator >/dev/null; done
}
export -f beside
log=.local/tests/lint.log
# A session of its own, because Linux first shares the CPU between sessions: there, nice has no effect.
$(command -v setsid) bash -ec beside >"$log" 2>&1 &
job=$!
trap 'trap - INT TERM; kill -- "-$job" 0' INT TERM

failed=
step "end-to-end tests"
bin/runtests core e2e -count=1 -timeout=45m ./test/e2e || failed+=", end-to-end tests"

step "apps with defects"
bin/runtests core defects -count=1 -timeout=20m -parallel=4 ./test/defects || failed+=", apps with defects"

step "linter, chart and generated files"
wait "$job" || failed+=", linter or chart"
cat "$log"
make --no-print-directory verify-generated || failed+=", generated files"

if [ -n "$failed" ]; then
  step "failed:${failed#,}"
  exit 1
fi
step "done"
