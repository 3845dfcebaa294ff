// Package nodeimage provides the image of the kind nodes, and settings that depend on the machine.
package nodeimage

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"sigs.k8s.io/kind/pkg/apis/config/defaults"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/noregistry"
	"github.com/paws360/pawskind/internal/host/progress"
)

// Options control how the image is provided.
type Options struct {
	Engine *engine.Engine
	// Root is the checkout. If it is empty, images can only be pulled.
	Root string
	// Image is an existing image to use. If empty, the variable PAWSKIND_NODE_IMAGE is used.
	Image string
	// Build forces a build even if an image exists or could be pulled.
	Build    bool
	Progress *progress.Progress
}

// Ensure returns the name of a node image that the engine has. It prefers kind's own image, and builds one only if no
// registry answers.
func Ensure(ctx context.Context, o Options) (string, error) {
	if named := cmp.Or(o.Image, os.Getenv("PAWSKIND_NODE_IMAGE")); named != "" {
		return named, o.provide(ctx, named, engine.AnswerTimeout)
	}
	built, err := noregistry.NodeImage(noregistry.Build{Engine: o.Engine, Root: o.Root, Progress: o.Progress})
	if err != nil {
		return "", err
	}
	if o.Build {
		return built.Ref, built.Provide(ctx, true)
	}
	if built.Ref != "" && o.Engine.HasImage(ctx, built.Ref) { // a registry may answer again
		if o.provide(ctx, defaults.Image, engine.ProbeTimeout) != nil {
			return built.Ref, ctx.Err()
		}
		return defaults.Image, nil
	}
	unreachable := o.provide(ctx, defaults.Image, engine.AnswerTimeout)
	if !errors.Is(unreachable, engine.ErrNoAnswer) {
		return defaults.Image, unreachable
	}
	if err := built.Provide(ctx, false); err != nil {
		return "", fmt.Errorf("%w; %w", unreachable, err)
	}
	return built.Ref, nil
}

// provide pulls an image that the engine does not have.
func (o Options) provide(ctx context.Context, ref string, timeout time.Duration) error {
	if o.Engine.HasImage(ctx, ref) {
		return nil
	}
	name, _, _ := strings.Cut(ref, "@")
	o.Progress.Show(-1, "pulling image %s", name)
	return o.Engine.PullIfOnline(ctx, ref, timeout)
}
