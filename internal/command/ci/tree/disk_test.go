package tree

import (
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// shared returns the folder of a leg in a container, and a file of the host next to it.
func shared(t *testing.T) (d Disk, folder, host string) {
	t.Helper()
	top := t.TempDir()
	folder, host = filepath.Join(top, "job"), filepath.Join(top, "id_rsa")
	require.NoError(t, os.Mkdir(folder, 0o755))
	require.NoError(t, os.WriteFile(host, []byte("private"), 0o600))
	d, err := Open(folder)
	require.NoError(t, err)
	t.Cleanup(d.Close)
	return d, folder, host
}

func TestDisk_StaysInTheFolderOfAContainer(t *testing.T) {
	d, folder, host := shared(t)
	link := filepath.Join(folder, "link")
	require.NoError(t, os.Symlink(host, link))
	require.NoError(t, os.Symlink(filepath.Dir(host), filepath.Join(folder, "up")))

	for _, path := range []string{
		host,
		link,
		filepath.Join(folder, "up", "id_rsa"),
		filepath.Join(folder, "..", "id_rsa"),
	} {
		_, err := d.Read(path, 1<<20)
		require.Error(t, err, "read %s", path)
		require.Error(t, d.Write(path, strings.NewReader("changed"), 0o644), "write %s", path)
	}
	require.Error(t, Host().Copy(folder, d, filepath.Join(folder, "up", "new")))
	require.ErrorContains(t, Host().Copy(folder, d, filepath.Dir(host)), "is outside of the job's folder")
	require.ErrorContains(t, d.Copy(host, Host(), t.TempDir()), "is outside of the job's folder")
	require.Error(t, d.RemoveAll(host))
	require.False(t, d.IsFolder(filepath.Dir(host)))
	require.NoError(t, d.Copy(folder, Host(), filepath.Join(t.TempDir(), "artifact")), "links are copied as links")
	content, err := os.ReadFile(host)
	require.NoError(t, err)
	require.Equal(t, "private", string(content))
	require.NoFileExists(t, filepath.Join(filepath.Dir(host), "new"))

	inside := filepath.Join(folder, "a", "b")
	require.NoError(t, d.Write(inside, strings.NewReader("x"), 0o644))
	content, err = d.Read(inside, 1)
	require.NoError(t, err)
	require.Equal(t, "x", string(content))
	_, err = d.Read(inside, 0)
	require.ErrorContains(t, err, "more than 0 MiB")
}

// A step that replaced the file of GITHUB_ENV by a pipe once blocked the run forever.
func TestDisk_RefusesPipes(t *testing.T) {
	d, folder, _ := shared(t)
	pipe := filepath.Join(folder, "pipe")
	require.NoError(t, syscall.Mkfifo(pipe, 0o644))
	for _, on := range []Disk{d, Host()} {
		_, err := on.Read(pipe, 1)
		require.ErrorContains(t, err, "not a regular file")
	}
}
