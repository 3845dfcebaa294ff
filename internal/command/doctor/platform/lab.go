package platform

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/sleep"
)

// lab runs the containers of the checks.
type lab struct {
	*engine.Engine
	// image has Bash, Perl and GNU's tools.
	image string
	// name is the label of the containers, and the name of the volume.
	name string
	// folder is a temporary folder in the project.
	folder string
}

// run runs a script in a new container.
func (l lab) run(ctx context.Context, script string, options ...string) (string, error) {
	return l.Shell(ctx, engine.Script{Image: l.image, Options: append(options, "--label="+l.name), Text: script})
}

// start starts a script that prints "ready" and runs on, and returns its container.
func (l lab) start(ctx context.Context, script string, options ...string) (string, error) {
	container, err := l.run(ctx, script, append(options, "--detach")...)
	if err == nil && !l.prints(ctx, container, "ready") {
		err = fmt.Errorf("a container does not get ready: %s", l.output(ctx, container))
	}
	return container, err
}

func (l lab) output(ctx context.Context, container string) string {
	out, _ := l.Output(ctx, "logs", container)
	return strings.TrimSpace(string(out))
}

// prints reports whether a container prints a word within ten seconds.
func (l lab) prints(ctx context.Context, container, word string) bool {
	return eventually(ctx, func() bool { return slices.Contains(strings.Fields(l.output(ctx, container)), word) })
}

// eventually reports whether a condition holds within ten seconds.
func eventually(ctx context.Context, holds func() bool) bool {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	for !holds() {
		if sleep.For(ctx, 200*time.Millisecond) != nil {
			return false
		}
	}
	return true
}

// clean removes the containers, the volume and the folder.
func (l lab) clean(ctx context.Context) {
	out, _ := l.Output(ctx, "ps", "--all", "--quiet", "--filter", "label="+l.name)
	for _, container := range strings.Fields(string(out)) {
		_ = l.Remove(ctx, container)
	}
	eventually(ctx, func() bool { // the engine may still be removing a container that uses it
		return l.Run(ctx, "volume", "inspect", l.name) != nil || l.Run(ctx, "volume", "rm", l.name) == nil
	})
	_, _ = l.run(ctx, "find /work -mindepth 1 -delete", "--volume="+l.folder+":/work")
	_ = datadir.Delete(ctx, l.Engine, l.folder)
}

// expect returns an error unless a script has printed what it should.
func expect(want, got string, err error, failure string) error {
	switch {
	case err != nil:
		return fmt.Errorf("%s: %w", failure, err)
	case got != want:
		return fmt.Errorf("%s: %q instead of %q", failure, got, want)
	}
	return nil
}
