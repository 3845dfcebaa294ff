package cluster

import (
	"context"
	"fmt"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

const holderSuffix = "-volumes-in-use"

// holder returns the container that shows the engine that the volumes with the data and with the nodes' images are in
// use. Nodes mount only their folders, so a prune would delete them under a running cluster. It runs, also while the
// nodes are stopped, because a prune first deletes all containers that do not.
func (c *Cluster) holder() Companion {
	const earlier = `and (eq .Path "true") (eq .HostConfig.NetworkMode "none")` // it never ran, and had no label
	return Companion{Name: c.Name + holderSuffix, Mark: `or (` + LabelMark(project.CheckoutLabel) + `) (` + earlier + `)`}
}

// hold starts the holder of some volumes.
func (o *Owned) hold(ctx context.Context, image string, volumes []string) error {
	if err := o.FreeName(ctx, o.holder()); err != nil || len(volumes) == 0 {
		return err
	}
	args := []string{
		"run", "--detach", "--name=" + o.holder().Name, o.Label(), "--restart=unless-stopped", "--pull=never",
		"--network=none", "--read-only", "--cap-drop=ALL", "--stop-signal=SIGKILL", "--entrypoint=sleep",
	}
	for _, volume := range volumes {
		args = append(args, "--volume="+volume+":/held/"+volume+":ro")
	}
	if err := o.engine.Run(ctx, append(args, image, "infinity")...); err != nil {
		return fmt.Errorf("start the container that keeps a prune from deleting %s: %w", strings.Join(volumes, ", "), err)
	}
	return nil
}

// Hold starts the holder of an existing cluster, unless it runs. data is the volume with its data, or "".
func (o *Owned) Hold(ctx context.Context, data string) error {
	const running = "{{if .State.Running}}yes{{end}}"
	out, _ := o.engine.Output(ctx, "container", "inspect", "--format", running, o.holder().Name) // there need be none
	if _, own, err := o.find(ctx, o.holder()); err != nil || own && strings.TrimSpace(string(out)) == "yes" {
		return err
	}
	image, err := o.engine.Output(ctx, "container", "inspect", "--format", "{{.Image}}", ControlPlane(o.Name))
	if err != nil {
		return err
	}
	volumes, err := o.ownStores(ctx)
	if err != nil {
		return err
	}
	if data != "" {
		volumes = append(volumes, data)
	}
	return o.hold(ctx, strings.TrimSpace(string(image)), volumes)
}
