package project

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

// prepared loads the project in a folder, as a command that changes it does.
func prepared(t *testing.T, root string, flags map[string]string) *Config {
	t.Helper()
	require.NoError(t, os.MkdirAll(root, 0o755))
	c, err := Load(root, nil, flags)
	require.NoError(t, err)
	require.NoError(t, c.Prepare())
	return c
}

func newMachine(t *testing.T) string {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", "")
	return Resolve(t.TempDir())
}

func copyFolder(t *testing.T, from, to string) {
	t.Helper()
	require.NoError(t, exec.Command("cp", "-Rp", from, to).Run())
}

// unmount makes it look as if a folder's disk were not mounted.
func unmount(t *testing.T, token Token) {
	t.Helper()
	h := token.Registered()
	require.NoError(t, os.Rename(h.Folder, h.Folder+"-hidden"))
	h.Disk = h.Folder
	require.NoError(t, writeJSON(token.Register(), h))
}

// withData gives a project data and passwords. Without owner, it is as an earlier release has left it.
func withData(t *testing.T, c *Config, owner bool) *Config {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Join(c.ClusterData(), "paws360"), 0o755))
	require.NoError(t, os.MkdirAll(c.Local(), 0o755))
	require.NoError(t, os.WriteFile(c.SecretsFile(), []byte("A="+c.Root), 0o600))
	require.NoError(t, os.WriteFile(c.CAFile(), nil, 0o600))
	if owner {
		require.NoError(t, c.KeepDataOwner())
	}
	return c
}

func TestID_FollowsAMoveButNoCopy(t *testing.T) {
	top := newMachine(t)
	id := prepared(t, top+"/shop", nil).ID()
	require.Regexp(t, checkoutID, id)
	require.Equal(t, id, prepared(t, top+"/shop", nil).ID())

	copyFolder(t, top+"/shop", top+"/early")
	copyFolder(t, top+"/shop", top+"/late")
	require.NotEqual(t, id, prepared(t, top+"/early", nil).ID())
	copyFolder(t, top+"/shop", top+"/first")
	require.NoError(t, os.Rename(top+"/shop", top+"/moved"))
	require.NotEqual(t, id, prepared(t, top+"/first", nil).ID(), "it runs before the original")
	require.Equal(t, id, prepared(t, top+"/moved", nil).ID())
	require.NotEqual(t, id, prepared(t, top+"/late", nil).ID(), "its original is elsewhere by now")

	require.NoError(t, os.Symlink(top+"/moved", top+"/link"))
	require.Equal(t, id, prepared(t, top+"/link", nil).ID())
	require.NoError(t, os.RemoveAll(top+"/moved"))
	require.NotEqual(t, id, prepared(t, top+"/moved", nil).ID(), "another repository in the same place")
}

func TestID_StaysWithADiskThatIsNotMounted(t *testing.T) {
	top := newMachine(t)
	c := prepared(t, top+"/shop", nil)
	id, known := c.ID(), c.Known()
	copyFolder(t, top+"/shop", top+"/copy")
	unmount(t, CheckoutToken(id))
	require.False(t, known.IsGone())
	require.NotEqual(t, id, prepared(t, top+"/copy", nil).ID())
	require.Equal(t, id, prepared(t, top+"/shop-hidden", nil).ID(), "the disk is mounted at another place")
}

func TestPrepare_RefusesTheLocalFolderOfAnotherCheckout(t *testing.T) {
	top := newMachine(t)
	first := prepared(t, top+"/shop", nil)
	id := first.ID()
	require.NoError(t, exec.Command("git", "init", "-q", top+"/other").Run())
	require.NoError(t, os.Symlink(first.Local(), top+"/other/.local"))
	c, err := Load(top+"/other", nil, nil)
	require.NoError(t, err)
	require.ErrorContains(t, c.Prepare(), "is also the local folder of "+first.Root)
	require.Equal(t, id, first.ID())
}

func TestCheckDataOwner_InASharedFolder(t *testing.T) {
	for name, hasOwner := range map[string]bool{"of this release": true, "of an earlier one": false} {
		t.Run(name, func(t *testing.T) {
			top := newMachine(t)
			shared := map[string]string{"dataDir": top + "/data"}
			first, err := Load(top+"/shop", nil, shared)
			require.NoError(t, err)
			require.NoError(t, withData(t, first, hasOwner).Prepare())
			require.NoError(t, first.CheckDataOwner())
			refusal := map[bool]string{true: "belongs to another project", false: "is not known to be"}[hasOwner]
			clone := prepared(t, top+"/clone", shared)
			require.NoError(t, os.WriteFile(clone.SecretsFile(), nil, 0o600)) // of a start with another dataDir
			require.ErrorContains(t, clone.CheckDataOwner(), refusal)
			copyFolder(t, top+"/shop", top+"/copy")
			require.ErrorContains(t, prepared(t, top+"/copy", shared).CheckDataOwner(), refusal)
			shared["name"] = "other"
			require.NoError(t, prepared(t, top+"/clone", shared).CheckDataOwner(), "as the error advises")

			delete(shared, "name")
			require.NoError(t, os.Rename(top+"/shop", top+"/moved"))
			require.Error(t, prepared(t, top+"/shop", shared).CheckDataOwner(), "a new clone in its place")
			require.NoError(t, prepared(t, top+"/moved", shared).CheckDataOwner())
		})
	}
}

// Before this release, the two differ only in the list of known environments.
func TestCheckDataOwner_RefusesAnEarlierCopy(t *testing.T) {
	top := newMachine(t)
	load := func(name string) *Config {
		c, err := Load(top+name, nil, map[string]string{"dataDir": top + "/data"})
		require.NoError(t, err)
		return c
	}
	require.NoError(t, withData(t, load("/shop"), false).Known().Remember())
	copyFolder(t, top+"/shop", top+"/copy")
	require.ErrorContains(t, load("/copy").CheckDataOwner(), "the checkout in "+top+"/shop")
	require.NoError(t, load("/shop").CheckDataOwner())
}

func TestCheckDataOwner_RefusesTheLocalFolderOfAnEarlierRelease(t *testing.T) {
	top := newMachine(t)
	withData(t, At(top+"/shop"), false)
	other := withData(t, At(top+"/other"), false)
	other.DataDir = top + "/shop/.local/data"
	require.ErrorContains(t, other.CheckDataOwner(), "the checkout in "+top+"/shop")
}

func TestCheckDataOwner_AcceptsACopyOfTheData(t *testing.T) {
	top := newMachine(t)
	withData(t, prepared(t, top+"/shop", nil), true)
	copyFolder(t, top+"/shop", top+"/copy")
	require.NoError(t, prepared(t, top+"/copy", nil).CheckDataOwner())
	into := map[string]string{"dataDir": top + "/shop/.local/data"}
	require.Error(t, prepared(t, top+"/other", into).CheckDataOwner())
}

func TestCheckDataOwner_RefusesADiskThatIsNotMounted(t *testing.T) {
	top := newMachine(t)
	c := withData(t, prepared(t, top+"/shop", map[string]string{"dataDir": top + "/disk/data"}), true)
	own := c.checkout()
	require.NotEmpty(t, own.Data.Disk)
	own.Data.Disk = top + "/disk"
	require.NoError(t, writeJSON(filepath.Join(c.Local(), checkoutFile), own))
	require.NoError(t, os.RemoveAll(top+"/disk/data"))
	require.ErrorContains(t, c.CheckDataOwner(), "which is not mounted")
	require.NoError(t, os.MkdirAll(c.ClusterData(), 0o755))
	require.NoError(t, c.Prepare())
	require.ErrorContains(t, c.CheckDataOwner(), "which is not mounted", "a node that restarts creates the folder")
	require.NoError(t, prepared(t, c.Root, map[string]string{"dataDir": top + "/new"}).CheckDataOwner(), "as advised")
}

func TestResolve_FollowsALinkThatDangles(t *testing.T) {
	top := Resolve(t.TempDir())
	require.NoError(t, os.Mkdir(top+"/shop", 0o755))
	require.NoError(t, os.Symlink("made/../../outside", top+"/shop/link"))
	require.NoError(t, os.Symlink("loop", top+"/shop/loop"))
	require.Equal(t, top+"/outside/sub", Resolve(top+"/shop/link/sub"))
	require.Equal(t, top+"/shop/loop/a", Resolve(top+"/shop/loop/a"))
}

func TestLoad_HasOneMeaningForTheDataDir(t *testing.T) {
	root := prepared(t, newMachine(t)+"/shop", nil).Root
	require.NoError(t, os.MkdirAll(root+"/a/b", 0o755))
	require.NoError(t, os.Symlink("a/b", root+"/deep"))
	c, err := Load(root, nil, map[string]string{"dataDir": root + "/deep/../../other"})
	require.NoError(t, err)
	require.Equal(t, filepath.Dir(Resolve(c.ClusterData())), Resolve(c.DataDir))

	if runtime.GOOS == "linux" {
		require.NoError(t, os.Symlink("/proc/self/cwd", root+"/own"))
		_, err = Load(root, nil, map[string]string{"dataDir": "own/data"})
		require.ErrorContains(t, err, "another folder for each process")
	}
}
