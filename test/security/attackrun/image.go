package attackrun

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/images/gobuild"
)

// callerRecipe is the Dockerfile of the image with the program of the callers.
const callerRecipe = "FROM scratch\nCOPY caller /caller\nUSER 10001:10001\nENTRYPOINT [\"/caller\"]\n"

// provideImage builds the image of the callers, loads it into the nodes, and returns its reference.
func provideImage(ctx context.Context, builder *images.Builder, nodes []string) (string, error) {
	program, err := compile(ctx, builder.Root)
	if err != nil {
		return "", err
	}
	ref, err := builder.EnsureImage(ctx, images.Image{
		Name: "attack", Recipe: []byte(callerRecipe), Files: map[string][]byte{"caller": program}, Takes: 2 * time.Second,
	})
	if err != nil {
		return "", err
	}
	return ref, builder.Load(ctx, nodes, []string{ref})
}

// compile returns the program of the callers.
func compile(ctx context.Context, checkout string) ([]byte, error) {
	work, err := os.MkdirTemp("", "pawskind-caller-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(work) }()
	file := filepath.Join(work, "caller")
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-gcflags=all="+gobuild.CompilerFlags(),
		"-buildvcs=false", "-ldflags", "-s -w", "-o", file, "./test/security/caller")
	build.Dir = checkout
	build.Env = append(os.Environ(), "CGO_ENABLED=0", "GOOS=linux", "GOFLAGS=")
	if out, err := build.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("compile the program of the callers: %w: %s", err, bytes.TrimSpace(out))
	}
	return os.ReadFile(file)
}
