package cluster

import (
	"context"
	"fmt"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// kind gives its nodes no labels, so further mounts of the data say whose they are. Engines report a destination as it
// was given, but a source as a path of their virtual machine.
const (
	// ownerPath is followed by the cluster's data folder.
	ownerPath = "/var/local/pawskind-owner"
	// checkoutPath is followed by the ID of the checkout.
	checkoutPath = "/var/local/pawskind-checkout/"
)

// Marks are what pawskind has put on the nodes of a cluster. They are empty for any other cluster.
type Marks struct {
	// Checkout is the ID of the checkout that has created them. Earlier releases had none.
	Checkout string
	// Data is the data folder of that checkout.
	Data string
	// reported is set if Data is the path that the engine reports, as for the first releases.
	reported bool
	// Relinked is a mounted folder of this machine whose path has a link by now. A start of the nodes would follow it.
	Relinked string
}

// Marks returns the marks that all nodes have.
func (c *Cluster) Marks(ctx context.Context, nodes []Node) (all Marks, err error) {
	for i, node := range nodes {
		out, err := c.engine.Output(ctx, "container", "inspect", "--format",
			"{{range .Mounts}}{{.Destination}}\t{{.Source}}\n{{end}}", node.Name)
		if err != nil {
			return Marks{}, fmt.Errorf("find the volumes of cluster %s: %w", c.Name, err)
		}
		one := marksOf(string(out))
		if i > 0 && one != all {
			return Marks{}, nil
		}
		all = one
	}
	return all, nil
}

// marksOf finds the marks in a table of destinations and sources.
func marksOf(mounts string) (m Marks) {
	source := ""
	for line := range strings.Lines(mounts) {
		destination, from, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		if folder, found := strings.CutPrefix(destination, ownerPath); found {
			m.Data = folder
		}
		if id, found := strings.CutPrefix(destination, checkoutPath); found {
			m.Checkout = id
		}
		// A virtual machine adds a prefix to the source.
		for folder := from; strings.HasPrefix(destination, MountsPath+"/") && strings.HasPrefix(folder, "/"); {
			if MountOf(folder).Node == destination && project.Resolve(folder) != folder {
				m.Relinked = max(m.Relinked, folder)
			}
			folder = strings.TrimLeftFunc(folder[1:], func(r rune) bool { return r != '/' })
		}
		if destination == DataPath {
			source = from
		}
	}
	if m.Data == "" && source != "" {
		m.Data, m.reported = source, true
	}
	return m
}
