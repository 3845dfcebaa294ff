package bake

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/sleep"
)

// Folder is a folder in the user's cache in which one process at a time makes node images.
type Folder string

// OpenFolder returns the folder of this name, which can be empty.
func OpenFolder(name string) (Folder, error) {
	caches, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("find the cache folder: %w", err)
	}
	folder := filepath.Join(caches, "pawskind", "node-image", name)
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return "", fmt.Errorf("create the cache folder: %w", err)
	}
	return Folder(folder), nil
}

// Lock ensures that only one process writes to the folder. The lock is released when the process ends.
func (f Folder) Lock(ctx context.Context, p *progress.Progress) (unlock func(), err error) {
	file, err := os.OpenFile(filepath.Join(string(f), ".lock"), os.O_CREATE|os.O_RDWR, 0o644)
	if err != nil {
		return nil, fmt.Errorf("lock the cache folder: %w", err)
	}
	reported := false
	for {
		err := syscall.Flock(int(file.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if err == nil {
			return func() { _ = file.Close() }, nil
		}
		if err != syscall.EWOULDBLOCK {
			_ = file.Close()
			return nil, fmt.Errorf("lock the cache folder: %w", err)
		}
		if !reported {
			p.Show(-1, "waiting for another build of the node image")
			reported = true
		}
		if sleep.For(ctx, 200*time.Millisecond) != nil {
			_ = file.Close()
			return nil, ctx.Err()
		}
	}
}

// Temp creates a temporary folder. It is not in /tmp, which may not have the gigabyte that a build needs. Temp removes
// those of killed builds. The lock ensures that no other build is running.
func (f Folder) Temp() (string, error) {
	left, _ := filepath.Glob(filepath.Join(string(f), ".work-*"))
	for _, folder := range left {
		_ = os.RemoveAll(folder)
	}
	work, err := os.MkdirTemp(string(f), ".work-")
	if err != nil {
		return "", fmt.Errorf("create a work folder: %w", err)
	}
	return work, nil
}
