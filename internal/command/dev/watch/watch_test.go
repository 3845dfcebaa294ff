package watch

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// recorder collects the reported files.
type recorder struct {
	mu    sync.Mutex
	paths []string
	calls int
	// during is called before the paths are recorded.
	during func(paths []string)
}

func (r *recorder) take(paths []string) {
	if r.during != nil {
		r.during(paths)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.calls++
	for _, path := range paths {
		r.paths = append(r.paths, filepath.Base(path))
	}
}

func (r *recorder) has(name string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Contains(r.paths, name)
}

func watched(t *testing.T, r *recorder) string {
	t.Helper()
	folder := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(folder, "src"), 0o755))
	require.NoError(t, os.MkdirAll(filepath.Join(folder, "node_modules/left"), 0o755))
	ready := make(chan struct{})
	go func() {
		close(ready)
		_ = Files(t.Context(), []string{folder}, r.take)
	}()
	<-ready
	require.Eventually(t, func() bool {
		save(t, filepath.Join(folder, "src/first"))
		return r.has("first")
	}, time.Minute, 100*time.Millisecond)
	return folder
}

func save(t *testing.T, path string) {
	t.Helper()
	require.NoError(t, os.WriteFile(path, []byte(time.Now().String()), 0o644))
}

func TestFiles_ReportsEveryWayToSave(t *testing.T) {
	r := &recorder{}
	folder := watched(t, r)
	save(t, filepath.Join(folder, "src/written"))
	save(t, filepath.Join(folder, "src/sed123"))
	require.NoError(t, os.Rename(filepath.Join(folder, "src/sed123"), filepath.Join(folder, "src/replaced")))
	require.NoError(t, os.Mkdir(filepath.Join(folder, "src/new"), 0o755))
	save(t, filepath.Join(folder, "src/new/inside"))
	save(t, filepath.Join(folder, "node_modules/left/index.js"))
	for _, name := range []string{"written", "replaced", "inside"} {
		require.Eventually(t, func() bool { return r.has(name) }, time.Minute, 5*time.Millisecond, name)
	}
	require.False(t, r.has("index.js"), "tools write there")
	require.False(t, r.has("sed123"), "the temporary file is gone")
}

// A change of the branch is reported with few calls, and loses no file.
func TestFiles_ReportsManyFilesTogether(t *testing.T) {
	r := &recorder{}
	folder := watched(t, r)
	before := r.calls
	for i := range 2000 {
		save(t, filepath.Join(folder, "src", fmt.Sprintf("f%d", i)))
	}
	require.Eventually(t, func() bool { return r.has("f1999") }, time.Minute, 10*time.Millisecond)
	for i := range 2000 {
		require.True(t, r.has(fmt.Sprintf("f%d", i)))
	}
	require.Less(t, r.calls-before, 50)
}

// A save during a build is reported after it.
func TestFiles_KeepsChangesDuringACall(t *testing.T) {
	r := &recorder{during: func(paths []string) {
		for _, path := range paths {
			if filepath.Base(path) == "one" {
				_ = os.WriteFile(filepath.Join(filepath.Dir(path), "two"), nil, 0o644)
			}
		}
	}}
	save(t, filepath.Join(watched(t, r), "src/one"))
	require.Eventually(t, func() bool { return r.has("one") && r.has("two") }, time.Minute, 5*time.Millisecond)
}

func TestExplain_NamesAFullTableOfTheKernel(t *testing.T) {
	for _, err := range []error{syscall.ENOSPC, &os.PathError{Err: syscall.EMFILE}} {
		require.ErrorIs(t, explain(err), ErrFull)
	}
}
