package confined

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// linked returns a project with links, and a folder elsewhere with the file that they can lead to.
func linked(t *testing.T, links map[string]string) (project, elsewhere string) {
	t.Helper()
	top, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	project, elsewhere = filepath.Join(top, "shop [1]"), filepath.Join(top, "home")
	require.NoError(t, os.Mkdir(elsewhere, 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(elsewhere, "file"), []byte("mine"), 0o644))
	for name, target := range links {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(project, name)), 0o700))
		require.NoError(t, os.Symlink(target, filepath.Join(project, name)))
	}
	Add(project)
	return project, elsewhere
}

func TestChanges_FollowNoLinkOutOfTheProject(t *testing.T) {
	for path, links := range map[string]map[string]string{
		".local/file":       {".local": "../home"},
		".local/ports/file": {".local/ports": "../../home"},
		"data/file":         {"data": "../home"},
	} {
		project, elsewhere := linked(t, links)
		path = filepath.Join(project, path)
		_, temporary := CreateTemp(filepath.Dir(path), "x")
		_, folder := MkdirTemp(filepath.Dir(path), "x")
		for i, err := range []error{
			WriteFile(path, nil, 0o600), Chmod(path, 0o600), Remove(path), RemoveAll(path), Rename(path, path+"2"),
			MkdirAll(path+"2/inner", 0o700), Mkdir(path+"2", 0o700), Symlink("x", path+"2"), temporary, folder,
		} {
			require.ErrorIs(t, err, errLink, "%s, change %d", path, i)
		}
		entries, err := os.ReadDir(elsewhere)
		require.NoError(t, err)
		require.Len(t, entries, 1)
	}
}

func TestLocalFolder_FollowsOnlyLinksThatTheUserMade(t *testing.T) {
	for _, link := range []string{".local", ".local/data"} {
		for script, want := range map[string]error{"git init -q": nil, "git init -q && git add .": errLink} {
			project, elsewhere := t.TempDir(), t.TempDir()
			require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(project, link)), 0o700))
			require.NoError(t, os.Symlink(elsewhere, filepath.Join(project, link)))
			require.NoError(t, os.Symlink(project, filepath.Join(elsewhere, "out")))
			require.NoError(t, exec.Command("sh", "-c", `cd "$0" && `+script, project).Run())
			Add(project)
			require.ErrorIs(t, MkdirAll(filepath.Join(project, ".local/data"), 0o700), want, link)
			require.ErrorIs(t, MkdirAll(filepath.Join(project, ".local/data/shop"), 0o700), want, link)
			require.ErrorIs(t, WriteFile(filepath.Join(project, ".local/data/shop/a"), nil, 0o600), want, link)
			require.ErrorIs(t, WriteFile(filepath.Join(project, link, "out/a"), nil, 0o600), errLink, link)
		}
	}
}

func TestLocalFolder_KeepsItsFilesApart(t *testing.T) {
	project, _ := linked(t, map[string]string{".local/lock": "secrets.env", ".local/a": "../.git/config"})
	require.ErrorIs(t, WriteFile(filepath.Join(project, ".local/lock"), nil, 0o600), errLink)
	_, err := ReadFile(filepath.Join(project, ".local/a"))
	require.ErrorIs(t, err, errLink)
	_, err = ReadFile(filepath.Join(project, ".local/missing"))
	require.ErrorIs(t, err, fs.ErrNotExist)
	require.ErrorContains(t, err, project)
}

func TestReadFile_PassesTheGate(t *testing.T) {
	project, _ := linked(t, map[string]string{"redis.conf": "../home/file"})
	defer SetGate(nil)
	for answer, want := range map[error]string{nil: "mine", ErrSkipped: "", fs.ErrPermission: ""} {
		SetGate(func(string) error { return answer })
		content, err := ReadFile(filepath.Join(project, "redis.conf"))
		require.Equal(t, errors.Is(answer, fs.ErrPermission), err != nil)
		require.Equal(t, want, string(content))
	}
	found, err := Glob(project, "*.conf")
	require.NoError(t, err)
	require.Len(t, found, 1, "the name of the folder is no pattern")
}

func TestReadFile_EndsForFilesWithoutAnEnd(t *testing.T) {
	project, _ := linked(t, map[string]string{"endless": "/dev/zero"})
	require.NoError(t, WriteFile(filepath.Join(project, "sparse"), nil, 0o600))
	require.NoError(t, os.Truncate(filepath.Join(project, "sparse"), 6<<30))
	for _, name := range []string{"endless", "sparse"} {
		_, err := ReadFile(filepath.Join(project, name))
		require.ErrorContains(t, err, "more than 64 MiB")
	}
	require.NoError(t, syscall.Mkfifo(filepath.Join(project, "pipe"), 0o600))
	content, _ := ReadFile(filepath.Join(project, "pipe"))
	require.Empty(t, content)
}
