package etcdpod

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/member/inpod"
)

func TestIdentity(t *testing.T) {
	running := func(wanted, stored string) identity {
		return identity{wanted: wanted, stored: stored, hasData: true, existing: true}
	}
	for name, c := range map[string]struct {
		identity
		outdated, lost bool
	}{
		"a member of a new cluster":                {identity{}, false, false},
		"it returns":                               {identity{hasData: true}, false, false},
		"it returns to a cluster that has grown":   {identity{hasData: true, existing: true}, false, false},
		"it has lost its data":                     {identity{existing: true}, false, true},
		"a new member":                             {identity{wanted: "1f", existing: true}, true, false},
		"the new member returns":                   {running("1f", "1f"), false, false},
		"it has the data of a removed member":      {running("2f", "1f"), true, false},
		"a removed member's data without identity": {running("2f", ""), true, false},
	} {
		outdated, err := c.judge()
		require.Equal(t, c.outdated, outdated, name)
		require.Equal(t, c.lost, err != nil, name)
		if err != nil {
			require.ErrorContains(t, err, Lost)
		}
	}
}

func TestArguments(t *testing.T) {
	m := member{
		pod: inpod.Pod{Name: "etcd-1", Namespace: "paws"}, cluster: "etcd-1=https://a b", state: "new",
		tls: "/tls", peerTLS: "/peer", peerName: "etcd-peer",
	}
	require.ElementsMatch(t, []string{
		"--name=etcd-1", "--data-dir=/data/etcd",
		"--listen-client-urls=https://0.0.0.0:2379", "--listen-peer-urls=https://0.0.0.0:2380",
		"--listen-metrics-urls=http://0.0.0.0:2381",
		"--advertise-client-urls=https://etcd-1.etcd.paws.svc:2379",
		"--initial-advertise-peer-urls=https://etcd-1.etcd.paws.svc:2380",
		"--cert-file=/tls/tls.crt", "--key-file=/tls/tls.key",
		"--peer-cert-file=/peer/tls.crt", "--peer-key-file=/peer/tls.key",
		"--peer-trusted-ca-file=/peer/ca.crt", "--peer-client-cert-auth",
		"--peer-cert-allowed-cn=etcd-peer", "--experimental-peer-skip-client-san-verification",
		"--initial-cluster=etcd-1=https://a b", "--initial-cluster-state=new", "--initial-cluster-token=paws",
		"--bcrypt-cost=4", "--auto-compaction-mode=periodic", "--auto-compaction-retention=1h",
		"--logger=zap", "--log-level=info",
	}, m.arguments())
}
