package cluster

import (
	"fmt"
	"slices"
)

// Name and namespace of the ConfigMap with the cluster's record.
const (
	recordNamespace = "kube-system"
	recordName      = "pawskind-cluster"
)

// Record is the configuration that a cluster was created with. It is written last: a cluster
// without a record is incomplete.
type Record struct {
	DataDir string `json:"dataDir"`
	Nodes   int    `json:"nodes"`
	Bind    string `json:"bind"`
	// Ports are published by the node itself. Only clusters of earlier releases have any.
	Ports  []PortMapping `json:",omitempty"`
	Mounts []Mount       `json:"mounts,omitempty"`
	// Audited is set when the API server keeps an audit log.
	Audited bool `json:"audited,omitempty"`
}

// Record returns the record of a cluster with this configuration.
func (c Config) Record() Record {
	return Record{
		DataDir: c.DataDir, Nodes: c.Nodes, Bind: c.Bind, Mounts: c.Mounts(), Audited: c.audits(),
	}
}

// Differences lists for users how the cluster differs from the configuration, except for its ports.
func (r Record) Differences(c Config) []string {
	var list []string
	if r.Nodes != c.Nodes {
		list = append(list, fmt.Sprintf("it has %d nodes instead of %d", r.Nodes, c.Nodes))
	}
	if r.Bind != c.Bind && len(r.Ports) > 0 {
		list = append(list, fmt.Sprintf("it publishes ports on %s instead of %s", r.Bind, c.Bind))
	}
	switch wanted := c.audits(); {
	case wanted && !r.Audited:
		list = append(list, "it has no audit log")
	case !wanted && r.Audited:
		list = append(list, "it has an audit log")
	}
	return list
}

// Unmounted returns the first of the folders that the nodes do not mount, or only read-only although it is written.
func (r Record) Unmounted(wanted []Mount) (Mount, bool) {
	for _, m := range wanted {
		if !slices.Contains(r.Mounts, m) && !slices.Contains(r.Mounts, Mount{Host: m.Host, Node: m.Node}) {
			return m, true
		}
	}
	return Mount{}, false
}

// NodePort returns the node port that the cluster publishes on the host port which would have this one in a new
// cluster.
func (r Record) NodePort(usual int32) int32 {
	for _, p := range r.Ports {
		if !p.ofDatabase() && NodePort(int(p.Host)) == usual {
			return p.Node
		}
	}
	return usual
}
