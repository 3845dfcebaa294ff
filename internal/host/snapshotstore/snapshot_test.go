package snapshotstore

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestCopyScript_IncludesWhatChangesMeanwhile(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux: the script runs in a container, with GNU tools")
	}
	data, saved := t.TempDir(), t.TempDir()
	const wal = "shop/data-patroni-1/pgdata/pg_wal/00000001000000000000000"
	write := func(name, text string) {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(data, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(data, name), []byte(text), 0o600))
	}
	write("shop/data-etcd-1/member/db", "old")
	write("shop/data-etcd-1/member/deleted", "old")
	write("shop/data-patroni-1/pgdata/base/16384/PG_VERSION", "17")
	write("pawskind-logs/logs/data", "not of a database")
	segment := func(number int, text string) string { // its first page has its position
		content := append(make([]byte, 16), text...)
		binary.NativeEndian.PutUint64(content[8:], uint64(number*len(content)))
		return string(content)
	}
	write(wal+"1", segment(1, "replayed"))
	write(wal+"2", segment(2, "present"))
	write(wal+"3", segment(1, "old WAL under a new name"))
	write(wal+"4", segment(1, "old WAL under a new name"))

	command := exec.Command("bash", "-c", copyScript, "copy", data, saved)
	command.Stderr = os.Stderr
	input, err := command.StdinPipe()
	require.NoError(t, err)
	output, err := command.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, command.Start())
	lines := bufio.NewScanner(output)
	require.True(t, lines.Scan())
	require.Equal(t, "copied", lines.Text())
	write("shop/data-etcd-1/member/db", "new")
	write("shop/data-etcd-1/member/added", "new")
	write(wal+"3", segment(3, "in use now"))
	require.NoError(t, os.Remove(filepath.Join(data, "shop/data-etcd-1/member/deleted")))
	require.NoError(t, os.RemoveAll(filepath.Join(data, "shop/data-patroni-1/pgdata/base")), "a dropped database")
	require.NoError(t, os.Mkdir(filepath.Join(data, "shop/data-redis-1"), 0o700))
	_, err = fmt.Fprintln(input)
	require.NoError(t, err)
	require.True(t, lines.Scan())
	require.Equal(t, "complete", lines.Text())
	require.True(t, lines.Scan(), "the size")
	require.NoError(t, command.Wait())

	for name, want := range map[string]string{
		"shop/data-etcd-1/member/db": "new", "shop/data-etcd-1/member/added": "new",
		wal + "1": segment(1, "replayed"), wal + "2": segment(2, "present"), wal + "3": segment(3, "in use now"),
	} {
		content, err := os.ReadFile(filepath.Join(saved, name))
		require.NoError(t, err)
		require.Equal(t, want, string(content), name)
	}
	require.NoFileExists(t, filepath.Join(saved, "shop/data-etcd-1/member/deleted"))
	require.NoFileExists(t, filepath.Join(saved, wal+"4"), "PostgreSQL does not need it")
	require.DirExists(t, filepath.Join(saved, "shop/data-redis-1"))
	require.NoDirExists(t, filepath.Join(saved, "shop/data-patroni-1/pgdata/base"))
	require.NoDirExists(t, filepath.Join(saved, "pawskind-logs"))
}

func TestList_HasCompleteSnapshots(t *testing.T) {
	store := Store{Folder: filepath.Join(t.TempDir(), ".snapshots", "pawskind")}
	require.NoError(t, store.Create())
	for i, name := range []string{"first", "second", "interrupted"} {
		require.NoError(t, os.Mkdir(store.Path(name), 0o700))
		if name != "interrupted" {
			require.NoError(t, store.Complete(Snapshot{Name: name, Time: time.Unix(int64(i), 0).UTC()}, name))
		}
	}
	list, err := store.List()
	require.NoError(t, err)
	require.Len(t, list, 2)
	require.Equal(t, "second", list[0].Name)

	require.NoError(t, os.Mkdir(store.Path("third"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(store.Path("third"), sharedDescription), nil, 0o600))
	require.NoError(t, store.Complete(Snapshot{Name: "third", Time: time.Unix(9, 0).UTC()}, "third"))
	list, err = store.List()
	require.NoError(t, err)
	require.Equal(t, "third", list[0].Name)
	require.NoFileExists(t, filepath.Join(store.Path("third"), description), "older versions would restore its links")
}

func TestValidName(t *testing.T) {
	for name, valid := range map[string]bool{
		"before-refactoring": true, "2026-12-20-101500": true, "2026-12-20_10-15-00": true,
		"": false, ".hidden": false, "../data": false, "a b": false,
	} {
		require.Equal(t, valid, ValidName(name), name)
	}
}

func TestRemoveEmpty_KeepsTheLastSnapshot(t *testing.T) {
	s := Store{Folder: filepath.Join(t.TempDir(), "snapshots")}
	require.NoError(t, os.MkdirAll(filepath.Join(s.Folder, "copied"), 0o700))
	s.RemoveEmpty()
	require.DirExists(t, filepath.Join(s.Folder, "copied"))
	require.NoError(t, os.Remove(filepath.Join(s.Folder, "copied")))
	require.NoError(t, s.Create())
	s.RemoveEmpty()
	require.NoDirExists(t, s.Folder)
}
