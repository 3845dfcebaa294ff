package images

import (
	"context"
	"slices"
	"strings"

	"github.com/docker/go-units"
)

// RemoveOutdated deletes a project's images from the nodes, except for the current ones. A node that was just created
// can have them from its predecessor.
func (b *Builder) RemoveOutdated(ctx context.Context, nodes []string, project string, current []string) error {
	for _, node := range nodes {
		table, err := b.imagesIn(ctx, node)
		if err != nil {
			return err
		}
		if old := outdated(table, project, current); len(old) > 0 {
			if err := b.Engine.Run(ctx, append([]string{"exec", node, "ctr", "--namespace=k8s.io", "images", "rm"},
				old...)...); err != nil {
				return err
			}
		}
	}
	return nil
}

// OutdatedSize returns the number and the size of the images that RemoveOutdated deletes.
func (b *Builder) OutdatedSize(
	ctx context.Context, nodes []string, project string, current []string,
) (count int, bytes int64, err error) {
	for _, node := range nodes {
		table, err := b.imagesIn(ctx, node)
		if err != nil {
			return count, bytes, err
		}
		n, size := sizeOf(table, outdated(table, project, current))
		count, bytes = count+n, bytes+size
	}
	return count, bytes, nil
}

func (b *Builder) imagesIn(ctx context.Context, node string) (string, error) {
	out, err := b.Engine.Output(ctx, "exec", node, "ctr", "--namespace=k8s.io", "images", "ls")
	return string(out), err
}

// sizeOf counts the images with these names in the output of 'ctr images ls', and adds up their sizes.
func sizeOf(table string, names []string) (count int, bytes int64) {
	seen := map[string]bool{}
	for line := range strings.Lines(table) {
		words := strings.Fields(line)
		if len(words) < 5 || !slices.Contains(names, words[0]) || seen[words[2]] {
			continue
		}
		seen[words[2]] = true
		size, _ := units.RAMInBytes(words[3] + words[4])
		count, bytes = count+1, bytes+size
	}
	return count, bytes
}

// outdated returns all names of the outdated images in the output of 'ctr images ls', whose columns are name, type and
// digest. containerd gives each image several names.
func outdated(table, project string, current []string) []string {
	old, kept := map[string]bool{}, map[string]bool{}
	for _, name := range current {
		kept[name] = true
	}
	var images [][]string
	for line := range strings.Lines(table) {
		words := strings.Fields(line)
		if len(words) < 3 {
			continue
		}
		images = append(images, words)
		if name, digest := words[0], words[2]; kept[name] {
			kept[digest] = true
		} else if strings.HasPrefix(name, Repository(project)+"/") {
			old[digest] = true
		}
	}
	var names []string
	for _, words := range images {
		if old[words[2]] && (!kept[words[2]] || strings.HasPrefix(words[0], Repository(project)+"/") && !kept[words[0]]) {
			names = append(names, words[0])
		}
	}
	return names
}
