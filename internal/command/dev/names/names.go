// Package names makes the host names of a cluster work on a developer's machine: each leads to a loopback address of
// its own, with the same ports. No system setting changes.
package names

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Host is a server in the cluster.
type Host struct {
	// Names are all names by which apps reach it.
	Names []string
	// Target is the name that the cluster resolves.
	Target string
	Ports  []int32
	// Address is the loopback address that stands for it.
	Address string
}

// Number gives each host a loopback address, in the order of their targets. Commands that run at the same time use
// blocks of their own, from 0 to Blocks-1.
func Number(hosts []Host, block int) []Host {
	hosts = slices.Clone(hosts)
	slices.SortFunc(hosts, func(a, b Host) int { return cmp.Compare(a.Target, b.Target) })
	for i := range hosts {
		hosts[i].Address = fmt.Sprintf("127.77.%d.%d", block*perBlock+i/250, i%250+1)
	}
	return hosts
}

// Blocks is the number of blocks of loopback addresses, of 250*perBlock hosts each.
const (
	Blocks   = 256 / perBlock
	perBlock = 4
)

// File returns the hosts in the form of /etc/hosts.
func File(hosts []Host) string {
	var b strings.Builder
	for _, h := range hosts {
		fmt.Fprintf(&b, "%s %s\n", h.Address, strings.Join(h.Names, " "))
	}
	return b.String()
}
