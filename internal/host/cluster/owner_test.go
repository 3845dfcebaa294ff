package cluster

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine/enginetest"
	"github.com/paws360/pawskind/internal/host/project"
)

// desktopSource is how Docker Desktop reports the source of a mount: by a path that names no project.
const desktopSource = "/run/desktop/mnt/host/wsl/docker-desktop-bind-mounts/Ubuntu/4f1c"

// machine has an engine with one node, whose mounts are in a file.
type machine struct {
	*Cluster
	t      *testing.T
	fake   enginetest.Fake
	mounts string
}

func newMachine(t *testing.T) machine {
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", "")
	m := machine{t: t, mounts: filepath.Join(t.TempDir(), "mounts")}
	m.fake = enginetest.New(t, "docker", `
		*kind.cluster=shop*) [ ! -e `+m.mounts+` ] || printf 'shop-control-plane\texited\n' ;;
		*.Mounts*) cat `+m.mounts+` ;;
		cp*) [ -e "$SHARED/${2##*/}" ] ;;`)
	m.Cluster = New(m.fake.Engine, "shop", Logger{})
	return m
}

func (m machine) project(root string) *project.Config {
	require.NoError(m.t, os.MkdirAll(root, 0o755))
	c, err := project.Load(root, nil, map[string]string{"name": "shop"})
	require.NoError(m.t, err)
	require.NoError(m.t, c.Prepare())
	require.NoError(m.t, os.MkdirAll(c.ClusterData(), 0o755))
	return c
}

func (m machine) hasNode(mounts string) {
	require.NoError(m.t, os.WriteFile(m.mounts, []byte(mounts), 0o644))
}

// hasNodeOf gives the engine the node of a project.
func (m machine) hasNodeOf(c *project.Config) {
	var table strings.Builder
	for _, mount := range (Config{DataDir: c.ClusterData(), checkout: c.ID()}).dataMounts() {
		fmt.Fprintf(&table, "%s\t%s\n", mount.ContainerPath, desktopSource)
	}
	m.hasNode(table.String())
}

func TestOwn_RefusesAClusterThatPawskindHasNotCreated(t *testing.T) {
	m := newMachine(t)
	m.hasNode("/var\t/volumes/1\n/lib/modules\t/lib/modules\n")
	_, err := m.OwnOrAbandoned(t.Context(), m.project(t.TempDir()), func(string) error { return nil })
	require.ErrorContains(t, err, "was not created by pawskind | Choose another name")
	_, err = m.OfUser(t.Context())
	require.Error(t, err)
	_, err = m.Orphaned(t.Context())
	require.Error(t, err)
}

func TestOwn_ComparesTheIDOfTheCheckout(t *testing.T) {
	m, top := newMachine(t), project.Resolve(t.TempDir())
	first := m.project(top + "/my shop")
	m.hasNodeOf(first)
	own, err := m.Own(t.Context(), first)
	require.NoError(t, err)
	require.False(t, own.IsEarlier() || own.Abandoned || own.Elsewhere != "")

	clone := m.project(top + "/clone")
	clone.DataDir = first.DataDir
	_, err = m.OwnOrAbandoned(t.Context(), clone, func(string) error { return nil })
	require.ErrorContains(t, err, "belongs to another project: "+first.Root)

	require.NoError(t, os.Rename(first.Root, top+"/moved"))
	asked := ""
	own, err = m.OwnOrAbandoned(t.Context(), m.project(first.Root), func(folder string) error {
		asked = folder
		return nil
	})
	require.NoError(t, err)
	require.True(t, own.Abandoned)
	require.Equal(t, first.Root, asked, "a new clone in its place")

	own, err = m.Own(t.Context(), m.project(top+"/moved"))
	require.NoError(t, err)
	require.Equal(t, first.ClusterData(), own.Elsewhere)
	require.ErrorContains(t, own.Start(t.Context(), own.Found), "was created for the data in")
	_, err = m.Orphaned(t.Context())
	require.Error(t, err, "its new folder is known now")
}

func TestOwn_AdoptsTheClusterOfAnEarlierRelease(t *testing.T) {
	m := newMachine(t)
	c, other := m.project(t.TempDir()), m.project(t.TempDir())
	t.Setenv("SHARED", c.ClusterData())
	m.engine.InMachine = true
	for _, mounts := range []string{
		DataPath + "\t" + c.ClusterData(), DataPath + "\t/host_mnt" + c.ClusterData(), DataPath + "\t" + desktopSource,
		DataPath + "\t" + desktopSource + "\n" + ownerPath + c.ClusterData() + "\t" + desktopSource,
	} {
		m.hasNode(mounts + "\n")
		own, err := m.Own(t.Context(), c)
		require.NoError(t, err, mounts)
		require.True(t, own.IsEarlier())
		_, err = m.OwnOrAbandoned(t.Context(), other, func(string) error { return nil })
		require.ErrorContains(t, err, "belongs to another project", mounts)
	}
}

// A start builds its images for minutes before it creates the cluster, and deletes that if it fails.
func TestDelete_LeavesAClusterThatHasTakenTheNameSinceTheCheck(t *testing.T) {
	m := newMachine(t)
	own, err := m.Own(t.Context(), m.project(t.TempDir()))
	require.NoError(t, err)
	m.hasNode("/var\t/volumes/1\n")
	require.ErrorContains(t, own.Reserve(t.Context()), "was not created by pawskind")
	require.Error(t, own.Delete(t.Context()))
	m.hasNodeOf(m.project(t.TempDir()))
	require.ErrorContains(t, own.Delete(t.Context()), "belongs to another project")
	require.NotRegexp(t, `(?m)^rm `, m.fake.Calls())
}

// The engine resolves the source of a mount at each start.
func TestStart_RefusesAMountThatHasBecomeALink(t *testing.T) {
	m, shared := newMachine(t), project.Resolve(t.TempDir())+"/shared"
	c := m.project(t.TempDir())
	m.hasNode(DataPath + "\t" + c.ClusterData() + "\n" + MountOf(shared).Node + "\t/host_mnt" + shared + "\n")
	start := func() error {
		own, err := m.Own(t.Context(), c)
		require.NoError(t, err)
		return own.Start(t.Context(), own.Found)
	}
	require.NoError(t, start())
	require.NoError(t, os.Symlink(t.TempDir(), shared))
	require.ErrorContains(t, start(), "mounts "+shared+", which is a link now")
}
