// Package enginetest provides a container engine for tests: a shell script that records its arguments.
package enginetest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
)

// What engines print when a pull fails.
const (
	RateLimit = `echo 'Error response from daemon: toomanyrequests: You have reached your pull rate limit.' >&2; exit 1`
	NoDNS     = `echo 'Error response from daemon: Get "https://hub.example/v2/": dial tcp: lookup hub.example on ` +
		`127.0.0.53:53: no such host' >&2; exit 1`
)

// Fake is an engine that runs a script.
type Fake struct {
	*engine.Engine
	calls string
}

// New puts the engine first on the PATH. cases are branches of a shell's case for its arguments, such as
// `pull*) exit 1 ;;`. It succeeds for all other arguments.
func New(t *testing.T, kind, cases string) Fake {
	t.Helper()
	folder := t.TempDir()
	f := Fake{&engine.Engine{Kind: kind}, filepath.Join(folder, "calls")}
	script := "#!/bin/sh\necho \"$*\" >>'" + f.calls + "'\ncase \"$*\" in\n" + cases + "\nesac\n"
	require.NoError(t, os.WriteFile(filepath.Join(folder, kind), []byte(script), 0o755))
	t.Setenv("PATH", folder+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("PAWSKIND_OFFLINE", "")
	return f
}

// Calls returns the arguments of all calls so far, a line each.
func (f Fake) Calls() string {
	content, _ := os.ReadFile(f.calls) // there is none before the first call
	return string(content)
}
