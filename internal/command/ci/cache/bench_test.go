package cache

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// BenchmarkOpen opens the cache of a repository with 10,000 unchanged files.
func BenchmarkOpen(b *testing.B) {
	t := &testing.T{}
	w := &world{t: t, root: b.TempDir(), local: b.TempDir()}
	for i := range 10000 {
		w.write(fmt.Sprintf("d%d/f%d.go", i%100, i), fmt.Sprint("content ", i))
	}
	w.git("init", "-q")
	w.git("add", "-A")
	time.Sleep(minStableAge)
	for b.Loop() {
		c, err := Open(b.Context(), w.root, w.folder(), w.facts)
		require.NoError(b, err)
		require.NoError(b, c.Close())
	}
}
