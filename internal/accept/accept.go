// Package accept accepts connections in a way that outlasts a shortage of file descriptors.
package accept

import (
	"errors"
	"net"
	"syscall"
	"time"
)

const retryAfter = 50 * time.Millisecond

// Next returns the next connection of a listener. While no file descriptor is free, it retries, and clients wait in the
// listener's backlog. Otherwise one burst of clients would end a server, or leave its port open without an answer.
func Next(listener net.Listener) (net.Conn, error) {
	for {
		conn, err := listener.Accept()
		if !errors.Is(err, syscall.EMFILE) && !errors.Is(err, syscall.ENFILE) {
			return conn, err
		}
		time.Sleep(retryAfter)
	}
}
