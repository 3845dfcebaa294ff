package snapshotstore

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestShareScript_StoresEqualFilesOnceAndRestoresThemApart(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux: the scripts run in a container, with GNU tools")
	}
	store := t.TempDir()
	write := func(name, text string) {
		file := filepath.Join(store, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	}
	const first, second = "new/data/shop/data-patroni-1/pgdata/", "new/data/shop/data-patroni-2/pgdata/"
	write("old/data/shop/data-patroni-1/pgdata/base/5/1", "catalogue")
	write("old/data/shop/data-patroni-1/pgdata/base/5/2", "orders of June")
	for _, member := range []string{first, second} {
		write(member+"base/5/1", "catalogue")
		write(member+"base/5/2", "orders of July")
		write(member+"base/5/3", "catalogue")
		write(member+"name", member)
	}
	write("new/data/shop/uploads/a", "file of an app")
	uploads, saved := filepath.Join(store, "new/data/shop/uploads"), filepath.Join(store, "new/data")
	require.NoError(t, os.Link(filepath.Join(uploads, "a"), filepath.Join(uploads, "b")))
	same := func(a, b string) bool {
		one, err := os.Stat(filepath.Join(store, a))
		require.NoError(t, err)
		other, err := os.Stat(filepath.Join(store, b))
		require.NoError(t, err)
		return os.SameFile(one, other)
	}

	command := exec.Command("bash", "-c", shareScript, "share", saved, filepath.Join(store, "old/data"))
	output, err := command.CombinedOutput()
	require.NoError(t, err, string(output))
	require.Regexp(t, `^\d+\n$`, string(output))
	require.True(t, same(first+"base/5/1", second+"base/5/1"))
	require.True(t, same(first+"base/5/1", "old/data/shop/data-patroni-1/pgdata/base/5/1"))
	require.True(t, same(first+"base/5/2", second+"base/5/2"))
	require.False(t, same(first+"base/5/2", "old/data/shop/data-patroni-1/pgdata/base/5/2"), "another content")
	require.False(t, same(first+"base/5/1", first+"base/5/3"), "another table")
	require.False(t, same(first+"name", second+"name"))

	require.NoError(t, os.Mkdir(filepath.Join(store, "live"), 0o700))
	command = exec.Command("bash", "-c", copyScript, "copy", saved, filepath.Join(store, "live"))
	command.Stdin = strings.NewReader("\n")
	output, err = command.CombinedOutput()
	require.NoError(t, err, string(output))
	live := func(name string) string { return strings.Replace(name, "new/data", "live", 1) }
	require.False(t, same(live(first)+"base/5/1", live(second)+"base/5/1"), "the members write to their own files")
	require.True(t, same("live/shop/uploads/a", "live/shop/uploads/b"))
	content, err := os.ReadFile(filepath.Join(store, live(second)+"base/5/2"))
	require.NoError(t, err)
	require.Equal(t, "orders of July", string(content))
}
