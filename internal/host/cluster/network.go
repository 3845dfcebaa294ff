package cluster

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"syscall"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
)

// Network is the engine's network of all kind clusters.
const Network = "kind"

// RemoveNetwork removes the network, unless a container uses it or another command is creating a cluster.
func RemoveNetwork(ctx context.Context, e *engine.Engine) {
	unlock, err := lockNetwork(syscall.LOCK_EX | syscall.LOCK_NB)
	defer unlock()
	if !errors.Is(err, syscall.EWOULDBLOCK) {
		_ = e.RemoveNetwork(ctx, Network)
	}
}

// lockNetwork locks the network for this user. kind creates the network seconds before its nodes.
func lockNetwork(how int) (unlock func(), err error) {
	folder, err := project.UserFolder()
	if err != nil {
		return func() {}, err
	}
	file, err := confined.OpenFile(filepath.Join(folder, "network.lock"), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return func() {}, err
	}
	return func() { _ = file.Close() }, syscall.Flock(int(file.Fd()), how)
}
