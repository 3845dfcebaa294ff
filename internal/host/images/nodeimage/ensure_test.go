package nodeimage

import (
	"io"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/kind/pkg/apis/config/defaults"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/engine/enginetest"
	"github.com/paws360/pawskind/internal/host/progress"
)

// ensure provides the node image with an engine that answers so, on a machine without Go.
func ensure(t *testing.T, named, cases string) (ref, calls string, err error) {
	t.Helper()
	t.Setenv("PATH", "")
	t.Setenv("PAWSKIND_NODE_IMAGE", "")
	e := enginetest.New(t, "docker", cases)
	ref, err = Ensure(t.Context(), Options{
		Engine: e.Engine, Root: "../../../..", Image: named, Progress: progress.New(io.Discard, progress.Style{}),
	})
	return ref, e.Calls(), err
}

const noImages = "'image inspect'*) exit 1 ;;\n"

func TestEnsure_BuildsOnlyIfNoRegistryAnswers(t *testing.T) {
	_, _, err := ensure(t, "", noImages+"pull*) "+enginetest.RateLimit+" ;;")
	require.ErrorContains(t, err, "toomanyrequests")
	require.NotContains(t, err.Error(), "Go is not installed")

	_, _, err = ensure(t, "", noImages+"pull*) "+enginetest.NoDNS+" ;;")
	require.ErrorContains(t, err, "no such host")
	require.ErrorContains(t, err, "Go is not installed")
}

func TestEnsure_PrefersKindsImageOnceARegistryAnswers(t *testing.T) {
	const onlyBuilt = "'image inspect kindest'*) exit 1 ;;\n"
	ref, _, err := ensure(t, "", onlyBuilt+"pull*) "+enginetest.NoDNS+" ;;")
	require.NoError(t, err)
	require.Contains(t, ref, engine.LocalRegistry)

	ref, _, err = ensure(t, "", onlyBuilt)
	require.NoError(t, err)
	require.Equal(t, defaults.Image, ref)
}

func TestEnsure_PullsANamedImage(t *testing.T) {
	_, calls, err := ensure(t, "mirror.example/node:1", noImages)
	require.NoError(t, err)
	require.Contains(t, calls, "pull mirror.example/node:1")
}

func TestCanUnpack_OnlyForOverlayfs(t *testing.T) {
	t.Setenv("KIND_EXPERIMENTAL_CONTAINERD_SNAPSHOTTER", "")
	for storage, want := range map[string]bool{"overlay2": true, "btrfs": true, "zfs": false, "fuse-overlayfs": false} {
		require.Equal(t, want, CanUnpack(&engine.Engine{Storage: storage}), storage)
	}
}

func TestDetectHost_TakesTheCgroupsOfTheEngine(t *testing.T) {
	require.True(t, DetectHost(&engine.Engine{CgroupVersion: "1"}).CgroupV1)
	require.False(t, DetectHost(&engine.Engine{CgroupVersion: "2"}).CgroupV1)
}
