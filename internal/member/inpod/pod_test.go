package inpod

import (
	"context"
	"net"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const resolvConf = "search paws.svc.cluster.local svc.cluster.local cluster.local\n" +
	"nameserver 10.96.0.10\noptions ndots:5\n"

func TestClusterDomain(t *testing.T) {
	for text, domain := range map[string]string{
		resolvConf: "cluster.local",
		"search paws.svc.my.domain svc.my.domain\n": "my.domain",
		"search other.svc.cluster.local\n":          "",
		"nameserver 1.1.1.1\nsearch\n":              "",
		"":                                          "",
	} {
		require.Equal(t, domain, ClusterDomain(text, "paws"), text)
	}
}

func TestNames(t *testing.T) {
	pod := Pod{"redis-1", "paws", "10.0.0.1"}
	answers := map[string][]net.IP{
		"redis.paws.svc.cluster.local.": {net.IPv4(10, 0, 0, 1), net.IPv4(10, 0, 0, 2)},
		"redis-1.redis.paws.svc":        {net.IPv4(10, 0, 0, 1)},
	}
	lookup := func(_ context.Context, network, host string) ([]net.IP, error) {
		require.Equal(t, "ip4", network)
		return answers[host], nil
	}
	names := Names{pod, "cluster.local", "ip4", lookup}
	require.Equal(t, "redis-1.redis.paws.svc", pod.Host())
	require.Equal(t, []string{"10.0.0.2"}, names.Peers(t.Context(), "redis"))
	require.True(t, names.Await(t.Context()))
	require.Equal(t, []string{"LOCALDOMAIN=cluster.local", "RES_OPTIONS=no-aaaa"}, names.Environment())
	require.Equal(t, "127.0.0.1", names.Full("127.0.0.1"))
	require.Empty(t, Names{pod: Pod{IP: "fd00::1"}}.Environment(), "IPv6 members need AAAA records")

	answers["redis-1.redis.paws.svc"] = []net.IP{net.IPv4(10, 0, 0, 9)}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	require.False(t, names.Await(ctx), "the name still leads to another pod")
}

func TestSecrets_ReturnsThePasswordsOfARotation(t *testing.T) {
	folder := t.TempDir()
	for name, content := range map[string]string{
		"A": "now\n", "A.next": "soon", "A.previous": "before", "B": "only", "B.next": "",
	} {
		require.NoError(t, os.WriteFile(folder+"/"+name, []byte(content), 0o600))
	}
	secrets := Secrets(folder)
	require.Equal(t, []string{"now", "soon"}, secrets.Logins("A"))
	require.Equal(t, []string{"now", "before"}, secrets.Accepted("A"))
	require.Equal(t, []string{"now", "soon", "before"}, secrets.Valid("A"))
	require.Equal(t, []string{"only"}, secrets.Valid("B"))
	require.Empty(t, secrets.Valid("C"))
}

func TestLock_WaitsForTheHolder(t *testing.T) {
	path := t.TempDir() + "/lock"
	held, err := Lock(path, 0)
	require.NoError(t, err)
	_, err = Lock(path, 0)
	require.ErrorIs(t, err, ErrLocked)
	time.AfterFunc(30*time.Millisecond, func() { _ = held.Close() })
	held, err = Lock(path, time.Minute)
	require.NoError(t, err)
	require.NoError(t, held.Close())
}
