// Package built provides the images of this checkout to tests. The engine can have newer ones of another release.
package built

import (
	"os"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/test/need"
	"github.com/paws360/pawskind/test/slice"
)

var building sync.Mutex

// Image returns the engine and the reference of an image of the catalogue. It builds a missing image.
func Image(t testing.TB, name string) (*engine.Engine, string) {
	t.Helper()
	builder := newBuilder(t)
	building.Lock()
	defer building.Unlock()
	refs, err := builder.Ensure(t.Context(), []string{name}, false)
	require.NoError(t, err, "the images need the programs of make build")
	return builder.Engine, refs[name]
}

func newBuilder(t testing.TB) *images.Builder {
	t.Helper()
	e, err := engine.Detect(t.Context(), os.Getenv("PAWSKIND_PROVIDER"))
	if err != nil {
		need.Missing(t, "there is no container engine")
	}
	root, _, err := slice.Locate()
	require.NoError(t, err)
	return &images.Builder{Engine: e, Root: root, Progress: progress.New(t.Output(), progress.Style{Quiet: true})}
}
