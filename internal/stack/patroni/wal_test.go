package patroni_test

import (
	"encoding/binary"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/patroni"
)

func TestUnusedWAL_IsToldByItsContentNotItsTime(t *testing.T) {
	const size = 1 << 20
	root := t.TempDir()
	folder := filepath.Join(root, "paws360/data-patroni-1/pgdata/pg_wal")
	require.NoError(t, os.MkdirAll(filepath.Join(folder, "archive_status"), 0o700))
	write := func(name string, position uint64, age time.Duration) {
		content := make([]byte, size)
		binary.NativeEndian.PutUint64(content[8:], position)
		file := filepath.Join(folder, name)
		require.NoError(t, os.WriteFile(file, content, 0o600))
		at := time.Now().Add(-age)
		require.NoError(t, os.Chtimes(file, at, at))
	}
	write("000000020000000100000003", 1<<32+3*size, 0)
	write("000000020000000100000004", 1<<32+4*size, time.Hour) // the newest one, written after the clock was set back
	write("000000020000000100000005", 1<<32+2*size, 0)         // recycled
	write("000000020000000100000006", 0, 0)                    // new
	write("00000002.history", 0, 0)

	command := exec.Command("bash", "-c", patroni.UnusedWAL+"unused_wal")
	command.Dir = root
	output, err := command.CombinedOutput()
	require.NoError(t, err, string(output))
	require.Equal(t, []string{
		"./paws360/data-patroni-1/pgdata/pg_wal/000000020000000100000005",
		"./paws360/data-patroni-1/pgdata/pg_wal/000000020000000100000006",
	}, strings.Fields(string(output)))
}
