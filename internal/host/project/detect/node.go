package detect

import (
	"encoding/json"
	"path"
	"regexp"
	"strconv"

	"github.com/paws360/pawskind/internal/host/project"
)

// packageJSON is the part of a package.json that describes an application.
type packageJSON struct {
	Name            string            `json:"name"`
	Main            string            `json:"main"`
	Scripts         map[string]string `json:"scripts"`
	Dependencies    map[string]string `json:"dependencies"`
	DevDependencies map[string]string `json:"devDependencies"`
	// entry is the file that opens a port, in a package without a script that starts it.
	entry string
}

func parsePackage(content string) packageJSON {
	var p packageJSON
	_ = json.Unmarshal([]byte(content), &p) // a broken file describes no application
	return p
}

var (
	// nextCommand matches the scripts of a Next.js application. A library of components has none of them.
	nextCommand = regexp.MustCompile(`\bnext(\s+(dev|build|start)\b|$)`)
	// static matches servers for the development of sites that run in the browser only.
	static = regexp.MustCompile(`react-scripts|react-app-rewired|craco|\bng serve|\bvite\b|vue-cli-service|webpack|` +
		`parcel|gatsby|live-server|http-server|^serve\b`)
	// notServer matches scripts that start several packages, documentation, a compiler or a program for the desktop.
	notServer = regexp.MustCompile(`\b(turbo|lerna|nx|concurrently|docker|docker-compose|tsc|electron|expo|react-native|` +
		`storybook|docusaurus|vitepress|eleventy)\b|` +
		`npm-run-all|run-p\b|--filter|--workspace|yarn workspace|pnpm -r|^echo\b`)
	portOption = regexp.MustCompile(`(?:\s-p|--port|\bPORT)[=\s]\s*(\d{2,5})\b`)
)

// packages reads all package.json files of the tree, by folder.
func (t *tree) packages() map[string]packageJSON {
	packages := map[string]packageJSON{}
	for _, folder := range t.names {
		if t.has(folder, "package.json") {
			p := parsePackage(t.read(path.Join(folder, "package.json")))
			p.entry = t.nodeEntry(folder, p)
			packages[folder] = p
		}
	}
	return packages
}

// kind returns the kind of the application, or an empty string if the package is no server.
func (p packageJSON) kind() string {
	start := p.start()
	if _, next := p.Dependencies["next"]; next || p.DevDependencies["next"] != "" {
		for _, script := range p.Scripts {
			if nextCommand.MatchString(script) {
				return project.KindNextJS
			}
		}
	}
	if p.devServer() != nil {
		return project.KindNode
	}
	if start == "" || notServer.MatchString(start) || static.MatchString(start) {
		return ""
	}
	return project.KindNode
}

// isSite reports whether the package is a site that runs in the browser only.
func (p packageJSON) isSite() bool {
	start := p.start()
	return p.kind() == "" && !notServer.MatchString(start) &&
		(static.MatchString(start) || start == "" && static.MatchString(p.Scripts["dev"]))
}

// port returns the port that the scripts set.
func (p packageJSON) port() int {
	match := portOption.FindStringSubmatch(p.start())
	if match == nil {
		return 0
	}
	port, _ := strconv.Atoi(match[1])
	return port
}
