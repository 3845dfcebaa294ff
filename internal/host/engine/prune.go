package engine

import (
	"context"
	"strings"
)

// SpareImages is how many older images of a repository are kept, so that checkouts of different
// commits on one machine do not rebuild each other's images.
const SpareImages = 3

// Prune removes old images of the same repository as keep, except for keep and the newest others.
// The engine refuses to remove an image that a container uses.
func (e *Engine) Prune(ctx context.Context, keep string) {
	for _, ref := range superseded(e.tags(ctx), keep) {
		_ = e.Run(ctx, "rmi", ref)
	}
}

// HasEarlier reports whether the engine has another image of the same repository.
func (e *Engine) HasEarlier(ctx context.Context, ref string) bool {
	return len(sameRepository(e.tags(ctx), ref)) > 0
}

// tags returns the names of all images, the newest first.
func (e *Engine) tags(ctx context.Context) []string {
	out, _ := e.Output(ctx, "images", "--format", "{{.Repository}}:{{.Tag}}")
	return strings.Fields(string(out))
}

// superseded returns the images of keep's repository that can be removed.
func superseded(newestFirst []string, keep string) []string {
	others := sameRepository(newestFirst, keep)
	return others[min(SpareImages, len(others)):]
}

// sameRepository returns the images of keep's repository without keep.
func sameRepository(list []string, keep string) []string {
	keep = FullName(keep)
	repository := keep[:strings.LastIndex(keep, ":")+1]
	var others []string
	for _, ref := range list {
		if full := FullName(ref); strings.HasPrefix(full, repository) && full != keep && !strings.HasSuffix(full, ":<none>") {
			others = append(others, ref)
		}
	}
	return others
}

// LocalRegistry is the host in the names of locally built images. This domain cannot exist (RFC 6761), so a missing
// image is never pulled from a foreign registry.
const LocalRegistry = "pawskind.invalid"

// FullName adds the default registry to an image name, as containerd does.
func FullName(image string) string {
	image = strings.TrimPrefix(image, "localhost/")
	first, _, slash := strings.Cut(image, "/")
	switch {
	case !slash:
		return "docker.io/library/" + image
	case strings.ContainsAny(first, ".:"):
		return image
	}
	return "docker.io/" + image
}
