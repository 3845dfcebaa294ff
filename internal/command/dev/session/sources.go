package session

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/paws360/pawskind/internal/command/dev"
	"github.com/paws360/pawskind/internal/host/confined"
)

// prepare returns the command for the sources of an app, and starts what keeps it up to date.
func (s *Session) prepare(ctx context.Context, app App, place *dev.Place) ([]string, error) {
	if app.kind == dev.KindJava {
		return s.prepareJava(ctx, app, place)
	}
	// An installation that was interrupted leaves a part of node_modules.
	unfinished := filepath.Join(s.folder, "installing-"+app.Name)
	if !confined.Exists(app.Path, "node_modules") || confined.Exists(unfinished) {
		if err := confined.WriteFile(unfinished, nil, 0o600); err != nil {
			return nil, err
		}
		s.say(app.Name, "Installing packages")
		install := "install"
		if _, err := os.Stat(filepath.Join(app.Path, "package-lock.json")); err == nil {
			install = "ci"
		}
		// By default, npm waits five minutes for a connection that has stalled.
		command := exec.CommandContext(ctx, "npm", install, "--no-audit", "--no-fund", "--prefer-offline",
			"--fetch-timeout=20000", "--fetch-retries=5")
		command.Dir = app.Path
		if out, err := command.CombinedOutput(); err != nil {
			return nil, errors.New("npm " + install + ": " + strings.TrimSpace(string(out)))
		}
		_ = confined.Remove(unfinished) // otherwise they are installed once more
	}
	return dev.NodeCommand(app.Path)
}
