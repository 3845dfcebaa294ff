package datadir

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine/enginetest"
)

// inVolume returns a place whose volume is another folder of this machine, in which its engine runs the scripts. While
// the file "crash" is beside the volume, the engine fails after each script.
func inVolume(t *testing.T) (p Place, volume string, e enginetest.Fake) {
	t.Helper()
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux: the scripts run in a container, with GNU tools")
	}
	volume = filepath.Join(t.TempDir(), "volume")
	require.NoError(t, os.Mkdir(volume, 0o755))
	e = enginetest.New(t, "docker", `'image ls'*) echo redis:1 ;;
		'volume inspect'*) [ -d `+volume+` ] && echo `+volume+` ;;
		'volume rm'*) rm -r `+volume+` ;;
		*:/seen*) ;;
		run*) while [ "$1" != -c ]; do shift; done; cd `+volume+` && bash "$@" && [ ! -e ../crash ] ;;`)
	p, err := Place{Engine: e.Engine, Folder: t.TempDir()}.NewVolume(t.Context(), "shop")
	require.NoError(t, err)
	for _, name := range []string{"shop", ".snapshots/shop/morning"} {
		require.NoError(t, p.Mkdir(t.Context(), filepath.Join(p.Folder, name, "of-"+filepath.Base(name))))
	}
	return p, volume, e
}

func requireSwapped(t *testing.T, roots ...string) {
	t.Helper()
	for _, root := range roots {
		require.DirExists(t, filepath.Join(root, "shop/of-morning"))
		require.DirExists(t, filepath.Join(root, ".snapshots/shop/morning/of-shop"))
	}
}

func TestSwap_ChangesVolumeAndFolder(t *testing.T) {
	p, volume, e := inVolume(t)
	require.NoError(t, p.Swap(t.Context(), p.Folder+"/shop", p.Folder+"/.snapshots/shop/morning"))
	requireSwapped(t, p.Folder, volume)
	require.Equal(t, volume+"/shop", p.Source(p.Folder+"/shop"))
	require.Contains(t, e.Calls(), "--security-opt=label=disable")

	require.Error(t, p.Swap(t.Context(), p.Folder+"/shop", p.Folder+"/missing"))
	_, err := Open(t.Context(), p.Engine, p.Folder)
	require.NoError(t, err, "a refused change is not tried again")
	requireSwapped(t, p.Folder, volume)
}

func TestOpen_CompletesAChangeOnce(t *testing.T) {
	p, volume, _ := inVolume(t)
	crash := filepath.Join(volume, "../crash")
	require.NoError(t, os.WriteFile(crash, nil, 0o644))
	require.ErrorIs(t, p.Swap(t.Context(), p.Folder+"/shop", p.Folder+"/.snapshots/shop/morning"), ErrUnfinished)
	require.NoError(t, os.Remove(crash))
	for range 2 {
		_, err := Open(t.Context(), p.Engine, p.Folder)
		require.NoError(t, err)
		requireSwapped(t, p.Folder, volume)
	}
}

func TestDelete_RemovesTheVolumeWithTheLastData(t *testing.T) {
	p, volume, _ := inVolume(t)
	require.NoError(t, p.Delete(t.Context(), p.Folder+"/shop"))
	require.NoDirExists(t, volume+"/shop")
	require.DirExists(t, volume+"/.snapshots/shop/morning", "snapshots outlive a reset")
	require.NoError(t, p.Delete(t.Context(), p.Folder+"/.snapshots/shop/morning"))
	require.NoDirExists(t, volume)
	require.False(t, InVolume(p.Folder))
}

func TestOpen_FollowsAMovedProjectAndRefusesACopy(t *testing.T) {
	p, volume, _ := inVolume(t)
	other := filepath.Join(t.TempDir(), "data")
	require.NoError(t, os.CopyFS(other, os.DirFS(p.Folder)))
	_, err := Open(t.Context(), p.Engine, other)
	require.ErrorContains(t, err, "is a copy of "+p.Folder)

	require.NoError(t, os.RemoveAll(p.Folder))
	moved, err := Open(t.Context(), p.Engine, other)
	require.NoError(t, err)
	require.Equal(t, p.Volume, moved.Volume)

	require.NoError(t, os.RemoveAll(volume))
	_, err = Open(t.Context(), p.Engine, other)
	require.ErrorContains(t, err, "which docker does not find", "no empty volume takes its place")
}

func TestOpen_RefusesTheFilesOfAClonedRepository(t *testing.T) {
	p, _, _ := inVolume(t)
	require.NoError(t, writeJSON(filepath.Join(p.Folder, journalFile), change{Verb: verbDelete, From: "../other"}))
	_, err := Open(t.Context(), p.Engine, p.Folder)
	require.ErrorContains(t, err, "outside of its folder")

	require.NoError(t, writeJSON(filepath.Join(p.Folder, markerFile), marker{"shop_db-data", p.Folder}))
	_, err = Open(t.Context(), p.Engine, p.Folder)
	require.ErrorContains(t, err, "was not written by pawskind")
}

// The virtual machine would go on using the old folders.
func TestSwap_RenamesASharedFolderInAContainer(t *testing.T) {
	p, volume, _ := inVolume(t)
	p.Engine.InMachine = true
	shared := Place{Engine: p.Engine, Folder: t.TempDir()}
	require.NoError(t, shared.Swap(t.Context(), shared.Folder+"/shop", shared.Folder+"/.snapshots/shop/morning"))
	requireSwapped(t, volume)
}
