package datadir

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/engine/enginetest"
	"github.com/paws360/pawskind/internal/host/project"
)

func create(t *testing.T, file, linkTo string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	if linkTo != "" {
		require.NoError(t, os.Symlink(linkTo, file))
		return
	}
	require.NoError(t, os.WriteFile(file, nil, 0o644))
}

// cloned returns a project whose repository brings its data, and names it by a link above the project's folder.
func cloned(t *testing.T) *project.Config {
	t.Helper()
	top := newProject(t).Root
	create(t, top+"/app/data/shop/"+Mark, "")
	create(t, top+"/data", "app/data")
	c := load(t, top+"/app")
	c.DataDir = top + "/data"
	return c
}

func TestOpen_RefusesLinksAboveTheVolumes(t *testing.T) {
	for link, refused := range map[string]bool{
		".snapshots": true, ".snapshots/shop": true, ".snapshots/shop/.gitignore": true, ".snapshots/shop/a/data": true,
		".snapshots/shop/a/data/paws360/data-redis-0": true, "shop/paws360": true, "shop/paws360/shape.json": true,
		journalFile: true, markerFile: true,
		"shop/paws360/volume/link": false, ".snapshots/shop/a/data/paws360/volume/link": false, "uploads": false,
	} {
		c := cloned(t)
		create(t, filepath.Join(c.DataDir, link), t.TempDir())
		_, err := Open(t.Context(), &engine.Engine{}, c)
		if refused {
			require.ErrorContains(t, err, link+" is a link")
		} else {
			require.NoError(t, err, link)
		}
	}
}

func TestClaim_RefusesALinkOfARepositoryInAVolume(t *testing.T) {
	for _, link := range []string{"shop/paws360/volume/pgdata/link", ".snapshots/shop/a/data/paws360/volume/link"} {
		c := cloned(t)
		create(t, filepath.Join(c.DataDir, link), t.TempDir())
		require.NoError(t, exec.Command("git", "init", "-q", c.Root).Run())
		require.NoError(t, Claim(c, errors.New), "a link that a database has made")
		require.NoError(t, exec.Command("git", "-C", c.Root, "add", "data").Run())
		require.ErrorContains(t, Claim(c, errors.New), "the repository has the link "+link)
	}
}

func TestOpen_CompletesNoChangeOfARepository(t *testing.T) {
	for from, knowsID := range map[string]bool{"hook": false, "out/created": true} {
		c, outside := cloned(t), t.TempDir()
		create(t, c.DataDir+"/out", outside)
		create(t, c.DataDir+"/p", "")
		create(t, c.DataDir+"/p"+asideSuffix, "")
		forged := change{Verb: verbSwap, From: from, To: "p"}
		if knowsID { // an archive can bring the local folder, too
			require.NoError(t, c.Prepare())
			forged.Checkout = c.ID()
		}
		require.NoError(t, writeJSON(filepath.Join(c.DataDir, journalFile), forged))
		_, err := Open(t.Context(), &engine.Engine{}, c)
		require.ErrorContains(t, err, "was not written by pawskind")
		require.NoFileExists(t, filepath.Join(c.DataDir, from))
	}
}

func TestDelete_GivesNoContainerAFolderBehindALink(t *testing.T) {
	c, outside := newProject(t), t.TempDir()
	e := enginetest.New(t, "docker", `'image ls'*) echo redis:1 ;;`)
	create(t, outside+"/morning/marker", "")
	create(t, c.Root+"/link", outside)
	require.ErrorContains(t, Delete(t.Context(), e.Engine, c.Root+"/link/morning"), "a link leads out")
	require.NotContains(t, e.Calls(), "--volume")
}

func TestRun_MountsNoFolderOutsideWithoutConsent(t *testing.T) {
	e := enginetest.New(t, "docker", `'image ls'*) echo redis:1 ;;`)
	c := newProject(t)
	c.DataDir = project.Resolve(t.TempDir())
	p, err := Open(t.Context(), e.Engine, c)
	require.NoError(t, err)
	_, err = p.Run(t.Context(), "du")
	require.ErrorContains(t, err, "you have not agreed")
	require.NotContains(t, e.Calls(), "--volume")

	wants := []consent.Want{{Kind: consent.Data, What: c.DataDir}}
	_, err = consent.Question{Wants: wants, Confirm: func(string) error { return nil }}.Ask(c)
	require.NoError(t, err)
	_, err = p.Run(t.Context(), "du")
	require.NoError(t, err)
}
