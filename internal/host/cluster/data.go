package cluster

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"path/filepath"
	"strings"

	"sigs.k8s.io/kind/pkg/apis/config/v1alpha4"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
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

// SeesFolder reports whether the data of the control plane is a folder of the host. A mount follows a folder that is
// renamed, so a copy in its place has all the same files, except for a new one.
func (c *Cluster) SeesFolder(ctx context.Context, folder string) (bool, error) {
	name, remove, err := probeFile(folder)
	if err != nil {
		return false, problem.New(problem.FileFailed, "cannot write to %s", folder).Because(err)
	}
	defer remove()
	return c.Sees(ctx, name)
}

// probeFile creates an empty file with a random name in a folder.
func probeFile(folder string) (name string, remove func(), err error) {
	name = ".probe-" + rand.Text()
	file := filepath.Join(folder, name)
	return name, func() { _ = confined.Remove(file) }, confined.WriteFile(file, nil, 0o600)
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
