package backup

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/backup/backupformat"
	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/snapshotstore"
	"github.com/paws360/pawskind/internal/host/workspace"
)

// script is a user who cannot answer questions. With yes, it has passed --yes.
type script struct {
	workspace.User
	yes bool
}

func (script) CanAsk() bool { return false }

func (s script) ConfirmLoss(question string) error {
	if s.yes {
		return nil
	}
	return errors.New(question)
}

func TestConfirm_NeedsYesBeforeThereIsAnythingToDelete(t *testing.T) {
	k := Keeper{Workspace: &workspace.Workspace{Config: &project.Config{Root: t.TempDir()}}}
	order := Order{Name: "2026-12-21_14-32-15", Newest: 7}
	_, err := k.confirm(script{}, order)
	require.ErrorContains(t, err, "All but the newest 7 backups", "cron would fail after a week")
	expired, err := k.confirm(script{yes: true}, order)
	require.NoError(t, err)
	require.Empty(t, expired)
}

func TestFindSource(t *testing.T) {
	at := func(second int64) time.Time { return time.Unix(second, 0) }
	snapshots := []snapshotstore.Snapshot{
		{Name: "before-restore", Time: at(9)}, {Name: "both", Time: at(5), Bytes: 1}, {Name: "saved", Time: at(1), Bytes: 1},
	}
	backups := []backupformat.Manifest{{Name: "dumped", Time: at(6)}, {Name: "both", Time: at(5)}}
	for name, want := range map[string][2]string{
		"saved": {"saved", ""}, "dumped": {"", "dumped"}, "before-restore": {"before-restore", ""}, "shop.sql": {"", ""},
		"both": {"both", ""}, // as in the first release
		"":     {"", "dumped"},
	} {
		s, b := findSource(name, snapshots, backups)
		require.Equal(t, want, [2]string{s, b}, name)
	}
	s, b := findSource("", snapshots, backups[1:])
	require.Equal(t, [2]string{"both", ""}, [2]string{s, b}, "a snapshot also has the volumes of apps")
	s, b = findSource("", snapshots[:1], nil)
	require.Equal(t, [2]string{}, [2]string{s, b})
}

func TestOwn_LeavesTheBackupsOfOtherClusters(t *testing.T) {
	config := &project.Config{Name: "a", DataDir: t.TempDir()}
	k := Keeper{Workspace: &workspace.Workspace{Config: config}}
	list := []backupformat.Manifest{{Name: "of-a", Cluster: "a"}, {Name: "of-b", Cluster: "b"}, {Name: "format-1"}}
	create := func(name string) {
		require.NoError(t, os.CopyFS(config.DataDir, fstest.MapFS{name + "/" + datadir.Mark: {}}))
	}
	create("a")
	require.Equal(t, []string{"of-a", "format-1"}, backupformat.Names(k.own(list)))
	create("b")
	require.Equal(t, []string{"of-a"}, backupformat.Names(k.own(list)))
}

func TestImage_IsThatOfThisCheckout(t *testing.T) {
	programs, name := t.TempDir(), images.Postgres(images.DefaultPostgres, false)
	docker := fmt.Sprintf("#!/bin/sh\ncase $* in info*) echo '{\"ServerVersion\": \"28\"}';; *ls*) echo %s:newer;; esac\n",
		images.Repository(name))
	require.NoError(t, os.WriteFile(filepath.Join(programs, "docker"), []byte(docker), 0o755))
	t.Setenv("PATH", programs+":"+os.Getenv("PATH"))
	checkout := t.TempDir() // this one may lack bin/member
	require.NoError(t, os.CopyFS(filepath.Join(checkout, "images"), os.DirFS("../../../images")))
	require.NoError(t, os.CopyFS(checkout, fstest.MapFS{
		"go.mod": {}, "bin/member": {}, "hack/a": {}, "internal/host/noregistry/bases/a": {},
	}))
	config, err := project.Load(t.TempDir(), nil, map[string]string{"provider": "docker", "source": checkout})
	require.NoError(t, err)
	image, err := images.Find(name)
	require.NoError(t, err)
	want, err := images.Ref(checkout, image)
	require.NoError(t, err)
	got, err := Keeper{Workspace: &workspace.Workspace{Config: config}}.image(t.Context(), name)
	require.NoError(t, err)
	require.Equal(t, want, got.Ref)
}
