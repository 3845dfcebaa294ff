package build

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/engine/enginetest"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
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
		Grant: consent.Typed("/"),
		Root:  checkout, Engine: &engine.Engine{Kind: filepath.Join(cache, "engine")},
		Progress: progress.New(out, progress.Style{}),
	}, out
}

// A stand-in would be built on this very image, and the next start would build the app again without the stand-in.
func TestPullAll_MakesDebian(t *testing.T) {
	b, _ := offlineBuilder(t)
	missing, _ := b.pullAll(t.Context(), []base{{ref: "debian:trixie-slim"}, {ref: "node:22"}}, engine.AnswerTimeout)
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

// ensureWith returns the error of an app's image, and the calls of an engine that answers so.
func ensureWith(t *testing.T, cases string, app project.App) (calls string, err error) {
	t.Helper()
	e := enginetest.New(t, "docker", cases)
	e.Architecture = "arm64"
	b := &Builder{
		Root: checkout, Engine: e.Engine, Progress: progress.New(io.Discard, progress.Style{}), Grant: consent.Typed("/"),
	}
	app.Name, app.Container = "web", &project.Container{}
	_, err = b.Ensure(t.Context(), app)
	return e.Calls(), err
}

func TestEnsure_UsesNoStandInAfterARefusal(t *testing.T) {
	sources := folder(t, map[string]string{"Dockerfile": "FROM node:22\n"})
	for _, app := range []project.App{
		{Kind: project.KindImage, Image: "nginx:1"}, {Kind: project.KindDockerfile, Path: sources},
	} {
		calls, err := ensureWith(t, "'image inspect'*) exit 1 ;; pull*) "+enginetest.RateLimit+" ;;", app)
		require.ErrorAs(t, err, new(*UnavailableError))
		require.ErrorContains(t, err, "toomanyrequests")
		require.NotRegexp(t, "(?m)^(buildx )?build ", calls)
	}
}

func TestEnsure_LeavesOutAnImageForAnotherCPU(t *testing.T) {
	_, err := ensureWith(t, `'image inspect'*) echo '[{"Id": "sha256:1", "Architecture": "amd64"}]' ;;`,
		project.App{Kind: project.KindImage, Image: "shop:1"})
	require.ErrorAs(t, err, new(*UnavailableError))
	require.ErrorContains(t, err, "its image is for linux/amd64, and the cluster runs linux/arm64")
}
