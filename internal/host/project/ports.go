package project

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
)

// AutoPorts is the value of ports: with which a project gets free host ports of its own. They are chosen at the first
// start and kept, so that another checkout can run beside it.
const AutoPorts = "auto"

// portsFile returns the path of the chosen ports. Each cluster of a project has its own.
func (c *Config) portsFile() string { return filepath.Join(c.Local(), "ports", c.Name+".json") }

// readPorts takes over the ports that an earlier start chose.
func (c *Config) readPorts() error {
	c.chosen = map[string]int{}
	content, err := confined.ReadFile(c.portsFile())
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil {
		err = json.Unmarshal(content, &c.chosen)
	}
	if err != nil {
		return problem.New(problem.FileFailed, "cannot read %s", c.portsFile()).Because(err)
	}
	return nil
}

// applyPorts puts the chosen ports into the configuration and the apps.
func (c *Config) applyPorts() {
	use := func(name string, port *int) {
		if chosen := c.chosen[name]; chosen != 0 && *port != 0 {
			*port = chosen
		}
	}
	use("postgres", &c.Ports.Postgres)
	use("redis", &c.Ports.Redis)
	c.eachPort(use)
}

// eachPort visits the published ports of the routes and the apps, each with a name.
func (c *Config) eachPort(visit func(name string, port *int)) {
	for _, p := range c.Stack.PublishedRoutes() {
		visit(fmt.Sprintf("route %s %d", p.Name, p.Port), &p.HostPort)
	}
	for i := range c.Stack.Apps {
		app := &c.Stack.Apps[i]
		if app.HostPort != 0 {
			visit("app "+app.Name, &app.HostPort)
		}
		for j := range app.OtherPorts() {
			p := &app.Container.Ports[j]
			name := fmt.Sprintf("app %s %d", app.Name, p.Port)
			for _, earlier := range app.Container.Ports[:j] {
				if earlier.Port == p.Port { // published twice, or for TCP and UDP
					name += "+"
				}
			}
			if p.HostPort != 0 {
				visit(name, &p.HostPort)
			}
		}
	}
}

// adoptPorts gives the databases the host ports that the project's files publish, unless the user has set them. One
// that the files do not publish makes room for the apps.
func (c *Config) adoptPorts() {
	taken := map[int]bool{}
	for _, ports := range c.Stack.Staying {
		for _, port := range ports {
			taken[port] = true
		}
	}
	c.eachPort(func(_ string, port *int) { taken[*port] = true })
	for key, port := range map[string]*int{"ports.postgres": &c.Ports.Postgres, "ports.redis": &c.Ports.Redis} {
		database := c.Stack.Postgres
		if key == "ports.redis" {
			database = c.Stack.Redis
		}
		switch {
		case c.origins[key] != "":
		case database != nil && database.Port != 0:
			*port = database.Port
		case taken[*port]:
			*port += 10000
		}
	}
	for _, p := range c.Stack.PublishedRoutes() {
		if p.HostPort == c.Ports.Postgres || p.HostPort == c.Ports.Redis { // the user has set that
			p.HostPort = 0
		}
	}
}

// With returns the configuration with what the project's files declare, and with the host ports that follow from them.
func (c *Config) With(stack Stack, unread error) *Config {
	whole := *c.WithoutStack()
	whole.settings, whole.Stack, whole.chosen = c.WithoutStack(), stack, maps.Clone(whole.chosen)
	whole.Unread = cmp.Or(unread, whole.choosePorts())
	return &whole
}

// WithoutStack returns the configuration as it was before With.
func (c *Config) WithoutStack() *Config { return cmp.Or(c.settings, c) }

// choosePorts sets the host ports. With ports: auto, it chooses a free port for everything that has none yet.
func (c *Config) choosePorts() error {
	c.adoptPorts()
	if !c.Auto {
		return nil
	}
	names := []string{"postgres", "redis"}
	c.eachPort(func(name string, _ *int) { names = append(names, name) })
	taken := c.chosenPorts()
	for _, name := range names {
		if c.chosen[name] != 0 {
			continue
		}
		port, err := c.freePort(taken)
		if err != nil {
			return problem.New(problem.PortInUse, "cannot find a free port").Because(err)
		}
		c.chosen[name], taken[port] = port, true
	}
	c.applyPorts()
	return nil
}

// KeepPorts makes later commands use the chosen ports.
func (c *Config) KeepPorts() error {
	if len(c.chosen) == 0 {
		return nil
	}
	content, err := json.MarshalIndent(c.chosen, "", "  ")
	if err == nil {
		err = confined.MkdirAll(filepath.Dir(c.portsFile()), 0o755)
	}
	if err == nil {
		err = confined.WriteFile(c.portsFile(), content, 0o644)
	}
	if err != nil {
		return problem.New(problem.FileFailed, "cannot write %s", c.portsFile()).Because(err)
	}
	return nil
}

// chosenPorts returns the ports of all clusters of the project. Those that do not run do not use theirs.
func (c *Config) chosenPorts() map[int]bool {
	all := map[int]bool{}
	files, _ := confined.Glob(filepath.Dir(c.portsFile()), "*.json")
	for _, file := range files {
		ports := map[string]int{}
		content, err := confined.ReadFile(file)
		if err != nil || json.Unmarshal(content, &ports) != nil {
			continue // it is reported when its cluster is used
		}
		for _, port := range ports {
			all[port] = true
		}
	}
	return all
}

// freePort returns a port that no program uses, except for the taken ones.
func (c *Config) freePort(taken map[int]bool) (int, error) {
	for {
		listener, err := net.Listen("tcp", net.JoinHostPort(c.Bind, "0"))
		if err != nil {
			return 0, err
		}
		port := listener.Addr().(*net.TCPAddr).Port
		if err := listener.Close(); err != nil {
			return 0, err
		}
		if !taken[port] {
			return port, nil
		}
	}
}
