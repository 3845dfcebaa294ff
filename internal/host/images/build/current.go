package build

import (
	"context"
	"slices"
	"strings"
)

// basesLabel is the label of an image with the IDs of the images that it was built on.
const basesLabel = "dev.pawskind.bases"

// isCurrent reports whether the engine has an image, and no other version of its bases than it was built on. An image
// of an earlier release has no label, and stays: a new one would run one-time jobs again.
func (b *Builder) isCurrent(ctx context.Context, ref string, bases []base) bool {
	c, ok := b.inspect(ctx, ref)
	used := c.Config.Labels[basesLabel]
	if used == "" {
		return ok
	}
	return !slices.ContainsFunc(b.ids(ctx, bases), func(id string) bool { return !strings.Contains(used, id) })
}

// ids returns the IDs of the bases that the engine has.
func (b *Builder) ids(ctx context.Context, bases []base) (ids []string) {
	for _, one := range bases {
		if c, ok := b.inspect(ctx, one.ref); ok {
			ids = append(ids, c.ID)
		}
	}
	return ids
}
