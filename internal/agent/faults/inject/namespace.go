package inject

import (
	"fmt"
	"os"
	"runtime"

	"golang.org/x/sys/unix"
)

// JoinCgroupNamespace restarts this program in a cgroup namespace, such as /proc/1/ns/cgroup. It returns nil only if
// the program is in that namespace already.
//
// With cgroup v2, each container has a cgroup namespace of its own. There the paths of other pods lack their parents,
// as in /../../pod1.slice, and the kernel refuses to move the memory helper into another pod.
func JoinCgroupNamespace(path string) error {
	namespace, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("open the node's cgroup namespace: %w", err)
	}
	defer func() { _ = namespace.Close() }()
	wanted, err := namespace.Stat()
	if err != nil {
		return fmt.Errorf("inspect the node's cgroup namespace: %w", err)
	}
	if own, err := os.Stat("/proc/self/ns/cgroup"); err != nil || os.SameFile(own, wanted) {
		return err
	}
	program, err := os.Executable() // not /proc/self/exe, which would rename the process to "exe"
	if err != nil {
		return fmt.Errorf("find this program: %w", err)
	}
	failed := make(chan error)
	go func() {
		// setns changes only this thread. After exec, all threads descend from it.
		runtime.LockOSThread()
		err := unix.Setns(int(namespace.Fd()), unix.CLONE_NEWCGROUP)
		if err == nil {
			err = unix.Exec(program, os.Args, os.Environ())
		}
		failed <- err
	}()
	return fmt.Errorf("enter the node's cgroup namespace: %w", <-failed)
}
