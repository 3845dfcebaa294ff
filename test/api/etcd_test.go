package api

import (
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/etcd"
)

// freeAddress returns the URL of an unused port of this machine.
func freeAddress(t *testing.T) string {
	t.Helper()
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { _ = listener.Close() }()
	return "http://" + listener.Addr().String()
}

// The image has etcd 3.5 today. The API server's etcd is the newest version, which wants a login for the requests of
// the operator.
func TestTheNewestEtcdIsProbedAndDefragmented(t *testing.T) {
	address, peer := freeAddress(t), freeAddress(t)
	program := filepath.Join(os.Getenv("KUBEBUILDER_ASSETS"), "etcd")
	server := exec.CommandContext(t.Context(), program, "--name=etcd-1", "--data-dir="+t.TempDir(), "--log-level=error",
		"--listen-client-urls="+address, "--advertise-client-urls="+address,
		"--listen-peer-urls="+peer, "--initial-advertise-peer-urls="+peer, "--initial-cluster=etcd-1="+peer)
	server.Stderr = os.Stderr
	require.NoError(t, server.Start())
	t.Cleanup(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
	})

	const name = "shop"
	prober := etcd.NewProber()
	prober.Endpoint = func(string, int32) string { return address }
	prober.Use(name, 1, etcd.Access{Passwords: []string{"secret"}, Version: "1"})
	isUp := func() bool { return prober.Probe(t.Context(), name, 1, time.Second).AllUp(1) }
	eventually(t, "etcd has a leader", isUp)
	require.NoError(t, prober.Secure(t.Context(), name, 1, etcd.Users("secret", "other", "third", "/service/")))
	require.True(t, isUp(), "the status needs a login now")
	facts := prober.Probe(t.Context(), name, 1, time.Second)
	require.Len(t, facts.Membership, 1)
	require.NoError(t, prober.Defragment(t.Context(), name, 1), "the connection is older than authentication")
	prober.Relogin(name, 1)
	require.True(t, isUp())
}
