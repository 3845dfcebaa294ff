package build

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/local/engine"
	"github.com/paws360/pawskind/internal/local/images"
	"github.com/paws360/pawskind/internal/progress"
	"github.com/paws360/pawskind/internal/project"
)

// emptyEngine is a container engine without images and without a registry. It loads archives, and its builds fail.
const emptyEngine = `#!/bin/sh
[ "$1" != build ] || echo "mvn: not found"
[ "$1" = load ]`

// offlineBuilder returns a Builder with emptyEngine, and its output.
func offlineBuilder(t *testing.T) (*Builder, *bytes.Buffer) {
	t.Helper()
	cache := folder(t, map[string]string{"pawskind/base/trixie-slim.tar": "an archive", "engine": emptyEngine})
	require.NoError(t, os.Chmod(filepath.Join(cache, "engine"), 0o755))
	t.Setenv("XDG_CACHE_HOME", cache)
	t.Setenv("PAWSKIND_OFFLINE", "1")
	out := &bytes.Buffer{}
	return &Builder{
		Root: checkout, Engine: &engine.Engine{Kind: filepath.Join(cache, "engine")},
		Progress: progress.New(out, progress.Style{}),
	}, out
}

// A stand-in would be built on this very image, and the next start would build the app again without the stand-in.
func TestPullAll_MakesDebian(t *testing.T) {
	b, _ := offlineBuilder(t)
	missing, _ := b.pullAll(t.Context(), []base{{ref: "debian:trixie-slim"}, {ref: "node:22"}})
	require.Equal(t, []base{{ref: "node:22"}}, missing)
}

func TestMakeFirst_SaysWhyAWayFailed(t *testing.T) {
	b, out := offlineBuilder(t)
	w := way{image: images.Image{Name: "web", Recipe: []byte("FROM scratch\n")}}
	_, err := b.makeFirst(t.Context(), project.App{Name: "web"}, []way{w, w}, nil)
	b.Progress.Finish()
	require.Error(t, err)
	require.Contains(t, out.String(), "web: the build failed, so it is tried in another way: mvn: not found\n")
}
