package runner

import (
	"syscall"
	"time"
)

// trackingVariable marks every process of a leg with a value that is unique to the leg, even if the
// process leaves its process group. GitHub's runner uses the same variable.
const trackingVariable = "RUNNER_TRACKING_ID"

// killMarked kills all processes with the mark and their descendants. It repeats the search until
// none is left, because a process can start others in the meantime.
func killMarked(mark string) {
	for round := 0; round < 50; round++ {
		pids := marked(trackingVariable + "=" + mark)
		if len(pids) == 0 {
			return
		}
		for _, pid := range pids {
			_ = syscall.Kill(pid, syscall.SIGKILL)
		}
		time.Sleep(10 * time.Millisecond) // wait until the kernel has removed them
	}
}
