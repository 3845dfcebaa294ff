package build

import (
	"cmp"
	"context"
	"fmt"

	"github.com/paws360/pawskind/internal/host/project"
)

// plain returns an image as it was built or pulled, for an app that runs as Docker Compose would run it. Its name in
// the cluster depends on its content.
func (b *Builder) plain(ctx context.Context, app project.App, made string) (Image, error) {
	c, ok := b.inspect(ctx, made)
	if !ok {
		return Image{}, fmt.Errorf("read the configuration of image %s", made)
	}
	if err := b.checkArchitecture(app, c); err != nil {
		return Image{}, err
	}
	ref := b.ref(app, c.ID)
	if !b.Engine.HasImage(ctx, ref) {
		if err := b.Engine.Run(ctx, "tag", made, ref); err != nil {
			return Image{}, fmt.Errorf("name image %s: %w", made, err)
		}
		b.Engine.Prune(ctx, ref)
	}
	image := c.image(ref)
	image.Entrypoint, image.Command, image.HealthCheck = c.Config.Entrypoint, c.Config.Cmd, c.Config.Healthcheck
	image.User, image.Group, image.UserName, image.Digest = -1, -1, c.Config.User, append(c.RepoDigests, "")[0]
	wanted := cmp.Or(app.Container.User, c.Config.User) // kubelet would take the image's user without its group
	if wanted == "" && len(app.Container.Groups) == 0 {
		return image, nil
	}
	files, err := b.open(ctx, made)
	if err != nil {
		return Image{}, err
	}
	defer files.close()
	groups := files.read(ctx, "/etc/group")
	if image.Groups, err = resolveGroups(app.Container.Groups, groups); err != nil {
		return Image{}, fmt.Errorf("image %s: %w", made, err)
	}
	if wanted == "" {
		return image, nil
	}
	user, group, err := resolve(wanted, files.read(ctx, "/etc/passwd"), groups)
	if err != nil {
		return Image{}, fmt.Errorf("image %s: %w", made, err)
	}
	image.User, image.Group = int64(user), int64(group)
	return image, nil
}

// HealthCheck is the health check of an image. Times are in nanoseconds.
type HealthCheck struct {
	// Test begins with CMD, CMD-SHELL or NONE.
	Test              []string
	Interval, Timeout int64
	Retries           int32
}
