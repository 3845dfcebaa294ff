// Package bake puts images into a node image, unpacked, so that clusters start their containers at once.
package bake

import (
	"bytes"
	"context"
	_ "embed"
	"fmt"

	"github.com/paws360/pawskind/internal/host/engine"
)

// Script runs in the node image and unpacks the archives.
//
//go:embed bake.sh
var Script string

// Bake builds the node image ref from the node image base and a folder of image archives, which it
// unpacks. If rootfs is set, its files are copied over the result.
//
// Files are transferred with cp, which also works with an engine on another machine.
func Bake(ctx context.Context, e *engine.Engine, base, archives, rootfs, ref string) error {
	out, err := e.Output(ctx, "create", "--privileged", "--mount", "type=volume,dst=/bake",
		"--entrypoint", "bash", base, "-c", Script)
	if err != nil {
		return fmt.Errorf("create the container that unpacks images: %w", err)
	}
	container := string(bytes.TrimSpace(out))
	defer func() {
		_ = e.Remove(context.WithoutCancel(ctx), container)
	}()
	steps := [][]string{
		{"cp", archives, container + ":/bake/images"},
		{"start", "--attach", container},
	}
	if rootfs != "" {
		steps = append(steps, []string{"cp", rootfs + "/.", container + ":/"})
	}
	steps = append(steps, []string{"commit",
		"--change", `ENTRYPOINT ["/usr/local/bin/entrypoint", "/sbin/init"]`, "--change", "CMD []", container, ref})
	for _, step := range steps {
		if err := e.Run(ctx, step...); err != nil {
			return fmt.Errorf("unpack images into %s: %w", ref, err)
		}
	}
	return nil
}
