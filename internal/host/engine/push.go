package engine

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strings"
)

// Push gives an image of the engine another name, pushes it to the registry of that name, and returns the digest that
// the registry knows it by. It uses the engine's own login.
func (e *Engine) Push(ctx context.Context, ref, target string) (digest string, err error) {
	if err := e.Run(ctx, "tag", ref, target); err != nil {
		return "", err
	}
	defer func() { _ = e.Run(context.WithoutCancel(ctx), "rmi", target) }() // removes only the second name
	if e.Kind == "podman" {
		return e.pushPodman(ctx, target)
	}
	if err := e.Run(ctx, "push", "--quiet", target); err != nil {
		return "", err
	}
	out, err := e.Output(ctx, "image", "inspect", "--format", "{{json .RepoDigests}}", target)
	if err != nil {
		return "", err
	}
	var known []string
	if err := json.Unmarshal(out, &known); err != nil {
		return "", fmt.Errorf("read the digests of %s: %w", target, err)
	}
	repository := target[:strings.LastIndex(target, ":")]
	for _, name := range known {
		if digest, found := strings.CutPrefix(name, repository+"@"); found {
			return digest, nil
		}
	}
	return "", fmt.Errorf("%s does not know the digest of %s", e.Kind, target)
}

func (e *Engine) pushPodman(ctx context.Context, target string) (string, error) {
	file, err := os.CreateTemp("", "pawskind-digest-")
	if err != nil {
		return "", err
	}
	defer func() { _ = os.Remove(file.Name()) }()
	if err := errors.Join(file.Close(), e.Run(ctx, "push", "--quiet", "--digestfile", file.Name(), target)); err != nil {
		return "", err
	}
	digest, err := os.ReadFile(file.Name())
	return strings.TrimSpace(string(digest)), err
}
