//go:build !linux

package datadir

// Swap exchanges two folders of the same file system.
func Swap(a, b string) error { return swapByRename(a, b) }
