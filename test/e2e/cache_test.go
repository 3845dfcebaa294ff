package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// US-3.4: after a flush, the developer sees how requests fill the cache again.
func TestCache_ShowsHowItFillsAfterAFlush(t *testing.T) {
	in(t, alone)
	require.NoError(t, cache(t).Set(t.Context(), "stale:1", "old", 0).Err())
	require.Contains(t, ok(t, "cache", "ls").stdout, "stale")
	require.Contains(t, ok(t, "cache", "get", "stale:1").stdout, "old")

	watch := exec.CommandContext(t.Context(), filepath.Join(checkout, "bin/pawskind"), "cache", "watch")
	shown := &watchedOutput{seen: make(chan struct{})}
	watch.Dir, watch.Stdout, watch.Stderr = home, shown, shown
	require.NoError(t, watch.Start())
	defer func() {
		_ = watch.Process.Signal(os.Interrupt)
		_ = watch.Wait()
	}()
	filled := regexp.MustCompile(`api:cache:courses +[1-9]\d* hits, [1-9]\d* misses, [1-9]\d* writes`)
	becomes(t, time.Minute, func() bool {
		ok(t, "cache", "flush", "--yes")
		fetch(t, backendPort, "/api/courses")
		fetch(t, backendPort, "/api/courses")
		return filled.MatchString(shown.String())
	})
	require.Regexp(t, filled, shown.String())
	require.NotContains(t, ok(t, "cache", "ls").stdout, "stale")
}
