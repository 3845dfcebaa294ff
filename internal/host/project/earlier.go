package project

import (
	_ "embed"
	"os"
	"path/filepath"

	"go.yaml.in/yaml/v3"
)

// This file keeps what was written against the first release: it ran the apps backend and frontend of this repository
// in every project, and had a key for the host port of each.

// earlierPorts are the host ports of the keys ports.backend and ports.frontend by the names of the apps.
type earlierPorts struct{ backend, frontend int }

// earlierSettings returns the keys that are now hostPort of an app.
func earlierSettings() []Setting {
	return []Setting{
		number("ports.backend", "", func(c *Config) *int { return &c.earlier.backend }, maxPort),
		number("ports.frontend", "", func(c *Config) *int { return &c.earlier.frontend }, maxPort),
	}
}

// earlierApps are the apps of this repository, as in its pawskind.yaml.
//
//go:embed earlier.yaml
var earlierApps []byte

// addEarlierApps declares the apps of this repository if its pawskind.yaml is that of the first release, which named
// none, and publishes them on the ports of that file.
func (l *loader) addEarlierApps() {
	c := l.config
	if !l.declaresApps && c.Compose == "" && isCheckout(c.Root) {
		var document yaml.Node
		if _, err := os.Stat(filepath.Join(c.Root, "test", "apps", "backend")); err == nil &&
			yaml.Unmarshal(earlierApps, &document) == nil {
			l.apps(File, document.Content[0])
			c.Undeclared = true
		}
	}
	for i, app := range c.Apps {
		switch {
		case app.Name == "backend" && c.earlier.backend != 0:
			c.Apps[i].HostPort = c.earlier.backend
		case app.Name == "frontend" && c.earlier.frontend != 0:
			c.Apps[i].HostPort = c.earlier.frontend
		}
	}
}
