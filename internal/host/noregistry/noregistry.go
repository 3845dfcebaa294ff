// Package noregistry provides the images that a machine cannot pull, because no image registry answers: the node image
// with its pod network, Debian, and stand-ins for well-known base images. All that is needed only then is in this
// folder. docs/no-registry.md says when it is used.
package noregistry

import (
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/noregistry/bases"
	"github.com/paws360/pawskind/internal/host/noregistry/node"
	"github.com/paws360/pawskind/internal/host/progress"
)

// Build is what the build of a node image needs.
type Build = node.Options

// NodeImage returns the node image that can be built from a checkout.
func NodeImage(b Build) (*node.Image, error) { return node.New(b) }

// Debian is the base image debian:SUITE-slim.
type Debian = bases.Debian

// IsBase reports whether an image is the Debian that all stand-ins are built on.
func IsBase(ref string) bool { return engine.FullName(ref) == bases.Debian{Suite: bases.Suite}.Ref() }

// Base returns the Debian that all stand-ins are built on.
func Base(e *engine.Engine, p *progress.Progress) Debian {
	return Debian{Engine: e, Progress: p, Suite: bases.Suite}
}

// StandIn returns the image that can take the place of a base image such as node:22, if there is one.
func StandIn(ref string) (bases.StandIn, bool) { return bases.Find(ref) }

// Java versions of the stand-ins.
const (
	OldestJava  = bases.OldestJava
	DefaultJava = bases.DefaultJava
	NewestJava  = bases.NewestJava
)
