package datadir

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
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
		'volume ls'*) echo volume ;;
		'volume inspect'*Labels*) cat `+volume+`.label ;;
		'volume inspect'*) [ -d `+volume+` ] && echo `+volume+` ;;
		'volume rm'*) rm -r `+volume+` ;;
		*:/seen*) ;;
		run*) while [ "$1" != -c ]; do shift; done; cd `+volume+` && bash "$@" && [ ! -e ../crash ] ;;`)
	c := newProject(t)
	require.NoError(t, Create(c, consent.Given(c), nil))
	p, err := Open(t.Context(), e.Engine, c)
	require.NoError(t, err)
	p, err = p.NewVolume(t.Context())
	require.NoError(t, err)
	for _, name := range []string{"shop", ".snapshots/shop/morning"} {
		require.NoError(t, p.Mkdir(t.Context(), filepath.Join(p.Folder, name, "of-"+filepath.Base(name))))
		require.NoError(t, os.WriteFile(filepath.Join(p.Folder, name, Mark), nil, 0o600))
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

	require.Error(t, p.Swap(t.Context(), p.Folder+"/shop", p.Folder+"/.snapshots/shop/missing"))
	_, err := Open(t.Context(), p.Engine, p.config)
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
		_, err := Open(t.Context(), p.Engine, p.config)
		require.NoError(t, err)
		requireSwapped(t, p.Folder, volume)
	}
}

func TestDiscard_RemovesTheVolumeWithTheLastData(t *testing.T) {
	p, volume, _ := inVolume(t)
	require.NoError(t, p.Discard(t.Context(), p.Folder+"/shop"))
	require.NoDirExists(t, volume+"/shop")
	require.DirExists(t, volume+"/.snapshots/shop/morning", "snapshots outlive a reset")
	require.NoError(t, p.Discard(t.Context(), p.Folder+"/.snapshots/shop/morning"))
	require.NoDirExists(t, volume)
	require.False(t, InVolume(p.Folder))
}

// up --copy-data deletes a temporary snapshot in a volume that has nothing else yet.
func TestDelete_KeepsTheVolume(t *testing.T) {
	p, volume, _ := inVolume(t)
	require.NoError(t, p.Delete(t.Context(), p.Folder+"/shop"))
	require.NoError(t, p.Delete(t.Context(), p.Folder+"/.snapshots/shop/morning"))
	require.DirExists(t, volume)
	require.True(t, InVolume(p.Folder))
}

func TestOpen_FollowsAMovedProjectAndRefusesACopy(t *testing.T) {
	p, volume, _ := inVolume(t)
	copied, moved := filepath.Join(t.TempDir(), "copy"), filepath.Join(t.TempDir(), "moved")
	require.NoError(t, os.CopyFS(copied, os.DirFS(p.config.Root)))
	_, err := Open(t.Context(), p.Engine, load(t, copied))
	require.ErrorContains(t, err, "is a copy of "+p.Folder)

	require.NoError(t, os.Rename(p.config.Root, moved))
	_, err = Open(t.Context(), p.Engine, load(t, copied))
	require.ErrorContains(t, err, "which was moved or deleted", "the copy runs before the original")
	require.ErrorContains(t, Claim(load(t, copied), errors.New), "will take it over")
	require.NoError(t, os.WriteFile(volume+".label", []byte(p.Volume+"\t"+p.Folder+"\n"), 0o644))
	there, err := Open(t.Context(), p.Engine, load(t, moved))
	require.NoError(t, err)
	require.Equal(t, p.Volume, there.Volume)
	_, err = Open(t.Context(), p.Engine, load(t, copied))
	require.ErrorContains(t, err, "is a copy of ", "the original has moved")
	abandoned, err := FindAbandoned(t.Context(), p.Engine)
	require.NoError(t, err)
	require.Empty(t, abandoned, "its label has the first folder for ever")

	require.NoError(t, os.RemoveAll(volume))
	_, err = Open(t.Context(), p.Engine, load(t, moved))
	require.ErrorContains(t, err, "which docker does not find", "no empty volume takes its place")
	require.NoError(t, os.RemoveAll(moved))
	abandoned, err = FindAbandoned(t.Context(), p.Engine)
	require.NoError(t, err)
	require.Len(t, abandoned, 1)
}

func TestFindAbandoned_LeavesOutTheVolumeOfADiskThatIsNotMounted(t *testing.T) {
	p, volume, _ := inVolume(t)
	require.NoError(t, os.WriteFile(volume+".label", []byte(p.Volume+"\t"+p.Folder+"\n"), 0o644))
	holder := volumeToken(p.Volume).Registered()
	holder.Disk = p.config.Root // it is no mount point
	require.NoError(t, writeJSON(volumeToken(p.Volume).Register(), holder))
	require.NoError(t, os.RemoveAll(p.config.Root))
	abandoned, err := FindAbandoned(t.Context(), p.Engine)
	require.NoError(t, err)
	require.Empty(t, abandoned)
}

func TestOpen_RefusesTheFilesOfAClonedRepository(t *testing.T) {
	p, _, _ := inVolume(t)
	require.NoError(t, writeJSON(filepath.Join(p.Folder, journalFile), change{Verb: verbDelete, From: "../other"}))
	_, err := Open(t.Context(), p.Engine, p.config)
	require.ErrorContains(t, err, "was not written by pawskind")

	require.NoError(t, writeJSON(filepath.Join(p.Folder, markerFile), marker{"shop_db-data", p.Folder}))
	_, err = Open(t.Context(), p.Engine, p.config)
	require.ErrorContains(t, err, "was not written by pawskind")
}

// The virtual machine would go on using the old folders.
func TestSwap_RenamesASharedFolderInAContainer(t *testing.T) {
	p, volume, _ := inVolume(t)
	p.Engine.InMachine = true
	shared := Place{Engine: p.Engine, Folder: p.Folder, config: p.config}
	require.NoError(t, shared.Swap(t.Context(), shared.Folder+"/shop", shared.Folder+"/.snapshots/shop/morning"))
	requireSwapped(t, volume)
	require.DirExists(t, p.Folder+"/shop/of-shop", "this machine renames nothing")
}
