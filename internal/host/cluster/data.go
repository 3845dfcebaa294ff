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

func (c Config) dataMounts() []v1alpha4.Mount {
	source := cmp.Or(c.DataVolume.Folder, c.DataDir)
	return []v1alpha4.Mount{
		{HostPath: source, ContainerPath: DataPath},
		{HostPath: source, ContainerPath: ownerPath + c.DataDir, Readonly: true},
		{HostPath: source, ContainerPath: checkoutPath + c.checkout, Readonly: true},
	}
}

// Sees reports whether the control plane finds a file in the data folder. After a restart of its machine, an engine can
// start a node before the folder is there, and mounts an empty one.
func (c *Cluster) Sees(ctx context.Context, name string) (bool, error) {
	out, err := c.engine.Output(ctx, "exec", ControlPlane(c.Name), "sh", "-c",
		`test -e "$0" && echo yes || echo no`, DataPath+"/"+name)
	return strings.TrimSpace(string(out)) == "yes", err
}

// MakeFolders creates missing folders in the control plane. They are writable for all, like those of datadir.
func (c *Cluster) MakeFolders(ctx context.Context, folders []string) error {
	const script = `for folder; do [ -d "$folder" ] || mkdir -p -m 0777 "$folder" || exit; done`
	command := []string{"exec", ControlPlane(c.Name), "sh", "-c", script, "sh"}
	if err := c.engine.Run(ctx, append(command, folders...)...); err != nil {
		return fmt.Errorf("create the folders of the volumes: %w", err)
	}
	return nil
}

// volumes returns the names of the engine's volumes whose folders the nodes mount.
func (c Config) volumes() (names []string) {
	if c.DataVolume.Name != "" {
		names = append(names, c.DataVolume.Name)
	}
	for i, folder := range c.stores {
		if folder != "" {
			names = append(names, storePrefix+nodeName(c.Name, i))
		}
	}
	return names
}
