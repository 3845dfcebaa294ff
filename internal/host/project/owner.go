package project

import (
	"os"
	"strconv"
	"syscall"

	"github.com/paws360/pawskind/internal/problem"
)

// checkOwner returns an error if a file or folder belongs to another user, as git does for
// repositories: pawskind.yaml names folders and images, and a checkout contains scripts that
// pawskind runs. Files of root are trusted, and under sudo those of the calling user. For a
// symlink, both the link and its target are checked.
func checkOwner(path, remedy string) error {
	for _, stat := range []func(string) (os.FileInfo, error){os.Lstat, os.Stat} {
		info, err := stat(path)
		if err != nil {
			return problem.New(problem.ConfigInvalid, "cannot read %s", path).Because(err)
		}
		owner, known := info.Sys().(*syscall.Stat_t)
		if known && !trusted(int(owner.Uid)) {
			return problem.New(problem.ConfigForeign, "%s belongs to another user (%d)", path, owner.Uid).Do("%s", remedy)
		}
	}
	return nil
}

// Owned reports whether a folder belongs to this user, or no longer exists.
func Owned(folder string) bool {
	info, err := os.Stat(folder)
	if err != nil {
		return os.IsNotExist(err)
	}
	owner, known := info.Sys().(*syscall.Stat_t)
	return !known || int(owner.Uid) == os.Geteuid()
}

func trusted(uid int) bool {
	if uid == 0 || uid == os.Geteuid() {
		return true
	}
	caller, err := strconv.Atoi(os.Getenv("SUDO_UID"))
	return err == nil && os.Geteuid() == 0 && uid == caller
}
