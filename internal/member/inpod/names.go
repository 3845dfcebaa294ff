package inpod

import (
	"context"
	"net"
	"os"
	"strings"
	"time"
)

// Databases resolve each other's names many times a second, most of all while there is no leader. So the members reduce
// the DNS queries of the C library's resolver (resolv.conf(5), glibc 2.36) and of their own requests.

// Names resolves the names of members.
type Names struct {
	pod     Pod
	domain  string // the cluster's, such as cluster.local
	network string
	lookup  func(ctx context.Context, network, host string) ([]net.IP, error)
}

// NewNames returns the resolver of a pod.
func NewNames(pod Pod) Names {
	config, _ := os.ReadFile("/etc/resolv.conf")
	network := "ip"
	if hasIPv4(pod) { // then all other members have an IPv4 address, too
		network = "ip4"
	}
	return Names{pod, ClusterDomain(string(config), pod.Namespace), network, net.DefaultResolver.LookupIP}
}

func hasIPv4(pod Pod) bool { return pod.IP != "" && !strings.Contains(pod.IP, ":") }

// ClusterDomain returns the cluster's domain from the text of resolv.conf. Names of members end in .svc, which is no
// public domain, so it is the only search domain that they need.
func ClusterDomain(resolvConf, namespace string) string {
	domain := ""
	for line := range strings.Lines(resolvConf) {
		words := strings.Fields(line)
		if len(words) < 2 || words[0] != "search" {
			continue
		}
		if rest, found := strings.CutPrefix(words[1], namespace+".svc."); found {
			domain = rest
		}
	}
	return domain
}

// Environment returns the environment variables for the C library's resolver in the databases.
func (n Names) Environment() []string {
	var list []string
	if n.domain != "" {
		list = append(list, "LOCALDOMAIN="+n.domain)
	}
	if hasIPv4(n.pod) {
		list = append(list, "RES_OPTIONS=no-aaaa")
	}
	return list
}

// Full returns a name that needs a single DNS query.
func (n Names) Full(host string) string {
	if n.domain == "" || !strings.HasSuffix(host, ".svc") {
		return host
	}
	return host + "." + n.domain + "."
}

// Peers returns the addresses of the other pods behind a headless Service.
func (n Names) Peers(ctx context.Context, service string) []string {
	addresses, _ := n.lookup(ctx, n.network, n.Full(service+"."+n.pod.Namespace+".svc"))
	var list []string
	for _, address := range addresses {
		if address.String() != n.pod.IP {
			list = append(list, address.String())
		}
	}
	return list
}

const (
	nameInterval = 200 * time.Millisecond
	// nameTimeout is the longest time that a DNS change takes.
	nameTimeout = 30 * time.Second
)

// Await waits until the pod's name resolves to its address, and reports whether it does. If all members start at once,
// as after a restart of the node, names lead for a while to addresses that other members have now. When this pod's name
// is right, those of the members that started before are right, too.
func (n Names) Await(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, nameTimeout)
	defer cancel()
	for {
		// Not the full name: that is in the pod's /etc/hosts.
		addresses, _ := n.lookup(ctx, n.network, n.pod.Host())
		for _, address := range addresses {
			if address.Equal(net.ParseIP(n.pod.IP)) {
				return true
			}
		}
		select {
		case <-ctx.Done():
			return false
		case <-time.After(nameInterval):
		}
	}
}
