// Package etcdpod starts members of etcd in their pods.
package etcdpod

import (
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/naming"
)

const (
	// BootstrapDir has the files of the bootstrap ConfigMap in a pod.
	BootstrapDir = "/bootstrap"
	dataDir      = "/data"
	// Lost is part of the messages with which a known member ends without its data: etcd's own and the one of this
	// package.
	Lost = "has already been bootstrapped"
)

// settings are the flags that are the same for all members.
//
// bcrypt-cost is the minimum. The passwords are random, so a costly hash adds nothing, and it would keep etcd busy for
// minutes when a change of users makes every client log in again.
var settings = [][2]string{
	{"bcrypt-cost", "4"},
	{"auto-compaction-mode", "periodic"},
	{"auto-compaction-retention", "1h"},
	{"logger", "zap"},
	{"log-level", "info"},
	{"data-dir", dataDir + "/etcd"},
	{"listen-client-urls", "https://0.0.0.0:2379"},
	{"listen-peer-urls", "https://0.0.0.0:2380"},
	{"listen-metrics-urls", "http://0.0.0.0:2381"},
}

// Settings returns the flags that are the same for all members.
func Settings() map[string]string {
	list := map[string]string{}
	for _, s := range settings {
		list[s[0]] = s[1]
	}
	return list
}

// member has the facts from which a member starts.
type member struct {
	pod inpod.Pod
	// cluster and state are those of the bootstrap: the URLs of all members, and new or existing.
	cluster, state string
	tls, peerTLS   string // folders of certificates
	peerName       string
}

// arguments returns the flags of etcd.
func (m member) arguments() []string {
	url := "https://" + naming.PodHost(m.pod.Namespace, naming.Etcd, m.pod.Name)
	list := []string{
		"--name=" + m.pod.Name,
		fmt.Sprintf("--advertise-client-urls=%s:%d", url, naming.PortEtcdClient),
		fmt.Sprintf("--initial-advertise-peer-urls=%s:%d", url, naming.PortEtcdPeer),
		"--cert-file=" + m.tls + "/tls.crt", "--key-file=" + m.tls + "/tls.key",
		"--peer-cert-file=" + m.peerTLS + "/tls.crt", "--peer-key-file=" + m.peerTLS + "/tls.key",
		// etcd reads certificates again for each handshake. Peers are verified by the common name of their certificate:
		// checking their address needs a reverse DNS lookup, which fails while pods start.
		"--peer-trusted-ca-file=" + m.peerTLS + "/ca.crt", "--peer-client-cert-auth",
		"--peer-cert-allowed-cn=" + m.peerName, "--experimental-peer-skip-client-san-verification",
		"--initial-cluster=" + m.cluster,
		"--initial-cluster-state=" + m.state,
		"--initial-cluster-token=" + m.pod.Namespace,
	}
	for _, s := range settings {
		list = append(list, "--"+s[0]+"="+s[1])
	}
	return list
}

// identity has the facts that decide whether a member may use its data.
type identity struct {
	// wanted is the identity of a member that was added to a running cluster, stored the one of its data.
	wanted, stored string
	// hasData is set if there is data, existing if the cluster runs already.
	hasData, existing bool
}

// judge reports whether the data must be deleted first: data of an older identity belongs to a removed member, and etcd
// would refuse to start with it. It fails if a member with neither data nor identity has lost its data. It may have
// voted and no longer knows it, so it must not return under its old identity.
func (i identity) judge() (outdated bool, err error) {
	if i.wanted == "" && !i.hasData && i.existing {
		return false, errors.New("the data is gone, and the member " + Lost + ": it must join as a new member")
	}
	return i.wanted != "" && i.wanted != i.stored, nil
}

// Start replaces this process by etcd.
func Start() error {
	inpod.ForbidCoreDumps()
	pod := inpod.Current()
	read := func(path string) string {
		content, _ := os.ReadFile(path)
		return strings.TrimRight(string(content), "\n")
	}
	m := member{
		pod: pod, cluster: read(BootstrapDir + "/initial-cluster"), state: read(BootstrapDir + "/initial-cluster-state"),
		tls: os.Getenv("TLS_DIR"), peerTLS: os.Getenv("PEER_TLS_DIR"), peerName: os.Getenv("PEER_NAME"),
	}
	_, err := os.Stat(dataDir + "/etcd/member")
	found := identity{
		wanted: read(BootstrapDir + "/identity-" + pod.Name), stored: read(dataDir + "/identity"),
		hasData: err == nil, existing: m.state == "existing",
	}
	outdated, err := found.judge()
	if err != nil {
		return fmt.Errorf("start %s: %w", pod.Name, err)
	}
	if outdated {
		if err := os.RemoveAll(dataDir + "/etcd"); err != nil {
			return fmt.Errorf("delete the data of a removed member: %w", err)
		}
		if err := os.WriteFile(dataDir+"/identity", []byte(found.wanted+"\n"), 0o644); err != nil {
			return err
		}
	}
	return inpod.Exec("etcd", m.arguments(), nil)
}

// Control runs etcdctl, as root with the current password, which may change while the pod runs. A password in the
// environment takes precedence.
func Control(arguments []string) error {
	var login []string
	if os.Getenv("ETCDCTL_USER") == "root" && os.Getenv("ETCDCTL_PASSWORD") == "" {
		password := inpod.Secrets(inpod.SecretsDir).Get(naming.KeyEtcdRootPassword)
		login = []string{"ETCDCTL_PASSWORD=" + password}
	}
	return inpod.Exec("/usr/bin/etcdctl", arguments, login)
}
