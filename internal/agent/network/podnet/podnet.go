// Package podnet opens sockets in the networks of pods.
package podnet

import (
	"os"
	"runtime"

	"github.com/vishvananda/netns"
)

// Inside runs a function in a network namespace. The sockets that it opens stay there.
func Inside(network *os.File, open func() error) error {
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // never unlocked, so that the thread ends with the goroutine
		err := netns.Set(netns.NsHandle(network.Fd()))
		if err == nil {
			err = open()
		}
		done <- err
	}()
	return <-done
}
