// Package noregistry provides the images that a machine cannot pull, because no image registry answers: the node image
// with its pod network, Debian, and stand-ins for well-known base images. All that is needed only then is in this
// folder. docs/no-registry.md says when it is used.
package noregistry

import (
	"context"
	"os"
	"time"

	"github.com/paws360/pawskind/internal/local/engine"
	"github.com/paws360/pawskind/internal/noregistry/bases"
	"github.com/paws360/pawskind/internal/noregistry/node"
)

// answerTimeout is how long a registry may take to start answering.
const answerTimeout = 20 * time.Second

// Offline reports whether the user wants no images to be pulled.
func Offline() bool { return os.Getenv("PAWSKIND_OFFLINE") == "1" }

// Pull pulls an image. It returns engine.ErrNoAnswer early if the registry does not answer.
func Pull(ctx context.Context, e *engine.Engine, ref string) error {
	return e.Pull(ctx, ref, answerTimeout)
}

// Build is what the build of a node image needs.
type Build = node.Options

// NodeImage returns the node image that can be built from a checkout.
func NodeImage(b Build) (*node.Image, error) { return node.New(b) }

// Debian ensures that the engine has the image debian:SUITE-slim.
func Debian(ctx context.Context, e *engine.Engine, root, suite string) error {
	return bases.Debian(ctx, e, root, suite)
}

// Base provides a base image that cannot be pulled, if it is the Debian that all stand-ins are built on. It reports
// whether the engine has it now.
func Base(ctx context.Context, e *engine.Engine, root, ref string) bool {
	return engine.FullName(ref) == "docker.io/library/debian:trixie-slim" && Debian(ctx, e, root, "trixie") == nil
}

// StandIn returns the image that can take the place of a base image such as node:22, if there is one.
func StandIn(ref string) (bases.StandIn, bool) { return bases.Find(ref) }

// Java versions of the stand-ins.
const (
	OldestJava  = bases.OldestJava
	DefaultJava = bases.DefaultJava
	NewestJava  = bases.NewestJava
)
