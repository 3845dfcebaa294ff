// Package leftover removes the clusters of tests that have not ended in order. It does not use pawskind, which may be
// broken, and refuses the cluster of a folder that is gone.
package leftover

import (
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"sync"
	"syscall"
)

// thaw ends the fault freeze in a node. With cgroup v1, a frozen process cannot be killed, and keeps its container.
const thaw = `pkill -KILL -x 'kubelet|agent'
find /sys/fs/cgroup/freezer -name freezer.state | while read -r file; do echo THAWED >"$file"; done`

// Remove removes the containers and the stores of images whose names are a prefix, or begin with it and a hyphen.
func Remove(engine, prefix string) {
	run := func(words ...string) []string {
		out, _ := exec.Command(engine, words...).Output() // the next start reports what is left
		return strings.Fields(string(out))
	}
	for _, id := range run("ps", "-aq", "--filter", "name=^"+prefix+"(-|$)") {
		run("exec", id, "sh", "-c", thaw)
		run("rm", "-f", "-v", id)
	}
	for _, volume := range run("volume", "ls", "-q", "--filter", "name=^pawskind-images-"+prefix+"-") {
		run("volume", "rm", "-f", volume)
	}
}

var watch sync.Once

// Claim removes what an earlier run has left, and does so again if this one is interrupted. All tests of a package use
// the same prefix.
func Claim(engine, prefix string) {
	Remove(engine, prefix)
	watch.Do(func() {
		interrupted := make(chan os.Signal, 1)
		signal.Notify(interrupted, os.Interrupt, syscall.SIGTERM)
		go func() {
			<-interrupted
			Remove(engine, prefix)
			os.Exit(130)
		}()
	})
}
