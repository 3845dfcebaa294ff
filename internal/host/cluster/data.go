package cluster

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"sigs.k8s.io/kind/pkg/apis/config/v1alpha4"
)

// Volume is a cluster's folder in a volume of the engine.
type Volume struct {
	Name string
	// Folder is the path on the engine's machine.
	Folder string
}

// ownerPath is followed by the cluster's data folder in the destination of a second mount of the data. Engines report
// destinations as they were given, but a source as a path of their virtual machine.
const ownerPath = "/var/local/pawskind-owner"

func (c Config) dataMounts() []v1alpha4.Mount {
	source := cmp.Or(c.DataVolume.Folder, c.DataDir)
	return []v1alpha4.Mount{
		{HostPath: source, ContainerPath: DataPath},
		{HostPath: source, ContainerPath: ownerPath + c.DataDir, Readonly: true},
	}
}

// Volumes returns the data folder of the project that created the cluster. It is empty if there are no nodes. For a
// cluster of an earlier release, it is the path that the engine reports.
func (c *Cluster) Volumes(ctx context.Context, nodes []Node) (string, error) {
	if len(nodes) == 0 {
		return "", nil
	}
	out, err := c.engine.Output(ctx, "inspect", "--format",
		"{{range .Mounts}}{{.Destination}}\t{{.Source}}\n{{end}}", nodes[0].Name)
	if err != nil {
		return "", fmt.Errorf("find the volumes of cluster %s: %w", c.Name, err)
	}
	return dataFolder(string(out)), nil
}

// dataFolder finds the data folder in a table of destinations and sources.
func dataFolder(mounts string) (folder string) {
	for line := range strings.Lines(mounts) {
		destination, source, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "\t")
		if owner, found := strings.CutPrefix(destination, ownerPath); found {
			return owner
		}
		if destination == DataPath {
			folder = source
		}
	}
	return folder
}

// holder returns the name of a container that never runs. It shows the engine that the volumes with the data and with
// the nodes' images are in use. Nodes mount only their folders, so a prune would delete them under a running cluster.
func (c *Cluster) holder() string { return c.Name + "-volumes-in-use" }

// hold creates the holder. The cluster works without it.
func (c *Cluster) hold(ctx context.Context, config Config) {
	args := []string{"create", "--name=" + c.holder(), "--network=none", "--entrypoint=true"}
	if name := config.DataVolume.Name; name != "" {
		args = append(args, "--volume="+name+":/data:ro")
	}
	for i, folder := range config.stores {
		if node := nodeName(c.Name, i); folder != "" {
			args = append(args, "--volume="+storePrefix+node+":/"+node+":ro")
		}
	}
	_ = c.engine.Run(ctx, append(args, config.Image)...)
}

// Sees reports whether the control plane finds a file in the data folder. After a restart of its machine, an engine can
// start a node before the folder is there, and mounts an empty one.
func (c *Cluster) Sees(ctx context.Context, name string) (bool, error) {
	out, err := c.engine.Output(ctx, "exec", ControlPlane(c.Name), "sh", "-c",
		`test -e "$0" && echo yes || echo no`, DataPath+"/"+name)
	return strings.TrimSpace(string(out)) == "yes", err
}

// MakeFolders creates missing folders in the control plane. They are writable for all, like those of render.Folders.
func (c *Cluster) MakeFolders(ctx context.Context, folders []string) error {
	const script = `for folder; do [ -d "$folder" ] || mkdir -p -m 0777 "$folder" || exit; done`
	command := []string{"exec", ControlPlane(c.Name), "sh", "-c", script, "sh"}
	if err := c.engine.Run(ctx, append(command, folders...)...); err != nil {
		return fmt.Errorf("create the folders of the volumes: %w", err)
	}
	return nil
}
