package workflow

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/fuzztest"
)

func FuzzRead(f *testing.F) {
	fuzztest.Add(f, `on: {push: {branches: [a]}}
jobs:
  a: &a
    runs-on: ubuntu-latest
    name: ${{ matrix.n }}
    strategy: {matrix: {n: [1, {m: 2}], exclude: [{n: 1}], include: [{o: 3}]}}
    services: {db: {image: postgres, ports: [5432]}}
    steps: [{uses: actions/setup-go@v5, with: {go-version: 1.2}}, {run: a, id: b}]
  b: {needs: a, uses: ./.github/workflows/called.yml, with: {n: 1}, permissions: read-all}
  c: *a
`)
	root := f.TempDir()
	folder := filepath.Join(root, ".github/workflows")
	require.NoError(f, os.MkdirAll(folder, 0o755))
	require.NoError(f, os.WriteFile(filepath.Join(folder, "called.yml"), []byte(
		"on: {workflow_call: {inputs: {n: {type: number}}}}\njobs: {a: {runs-on: a, steps: [{run: a}]}}"), 0o600))
	f.Fuzz(func(t *testing.T, content string) {
		require.NoError(t, os.WriteFile(filepath.Join(folder, "ci.yml"), []byte(content), 0o600))
		_, _ = Read(root, ".github/workflows/ci.yml", Options{})
	})
}
