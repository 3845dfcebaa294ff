package datadir

import (
	"errors"

	"golang.org/x/sys/unix"
)

// Swap exchanges two folders of the same file system. An interruption leaves both complete.
func Swap(a, b string) error {
	err := unix.Renameat2(unix.AT_FDCWD, a, unix.AT_FDCWD, b, unix.RENAME_EXCHANGE)
	if errors.Is(err, unix.EINVAL) || errors.Is(err, unix.ENOSYS) {
		return swapByRename(a, b)
	}
	return err
}
