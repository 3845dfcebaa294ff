package detect

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/serve"
)

var (
	runScript = regexp.MustCompile(`^(?:npm run|yarn|pnpm|bun run|yarn run|pnpm run)\s+([\w:.-]+)\s*$`)
	// watcher matches a program that restarts a server after each change, with only options that concern the restarts
	// or a debugger. Its groups are the program and the file.
	watcher = regexp.MustCompile(`^(nodemon|node|tsx)(?:\s+(?:watch|--watch|-L|-q|--legacy-watch|--quiet|` +
		`--inspect\S*|--clear-screen\S*))*\s+([\w./-]+\.[cm]?[jt]s)$`)
	// nodeRunner matches the programs that run a file of a server.
	nodeRunner = regexp.MustCompile(`(^|\s)(nodemon|node|node-dev|tsx|ts-node|ts-node-dev|tsnd|babel-node|nest start|` +
		`fastify start)(\s|$)`)
	// serverPackage matches the frameworks for servers.
	serverPackage = regexp.MustCompile(`^(express|fastify|koa|hono|restify|polka|@hapi/hapi|@nestjs/core|` +
		`@apollo/server|apollo-server.*|graphql-yoga|socket\.io|ws)$`)
	nodeListens = regexp.MustCompile(`\.listen\(|\bserve\(`)
)

// devScripts are the usual names of a script that starts a server, besides start.
var devScripts = []string{"start:prod", "dev", "start:dev", "dev:server", "serve", "server", "develop"}

// script returns the command of a script. A script can call another one.
func (p packageJSON) script(name string) string {
	command := p.Scripts[name]
	for range 3 {
		match := runScript.FindStringSubmatch(command)
		if match == nil || p.Scripts[match[1]] == "" || match[1] == name {
			break
		}
		command = p.Scripts[match[1]]
	}
	return command
}

// start returns the command that starts the application.
func (p packageJSON) start() string { return p.script("start") }

// hasFramework reports whether the package depends on a framework for servers.
func (p packageJSON) hasFramework() bool {
	return slices.ContainsFunc(sortedKeys(p.Dependencies), serverPackage.MatchString)
}

// devServer returns the command of a server that has no start script, or nil. If the script only adds a watcher to a
// file, the command is without it.
func (p packageJSON) devServer() []string {
	if p.Scripts["start"] != "" {
		return nil
	}
	for _, name := range devScripts {
		command := p.script(name)
		match := watcher.FindStringSubmatch(command)
		watches := strings.Contains(command, "watch") || strings.HasPrefix(command, "nodemon")
		switch {
		case match != nil && !watches && !p.hasFramework():
		case match != nil && match[1] == "tsx":
			return []string{"npx", "tsx", match[2]}
		case match != nil && (match[1] == "node" || strings.HasSuffix(match[2], "js")):
			return []string{"node", match[2]}
		case p.hasFramework() && nodeRunner.MatchString(command) && !notServer.MatchString(command):
			return []string{"npm", "run", name}
		}
	}
	if p.entry != "" {
		return []string{"node", p.entry}
	}
	return nil
}

// nodeEntry returns the main file of a package if it opens a port, or "".
func (t *tree) nodeEntry(folder string, p packageJSON) string {
	if !p.hasFramework() {
		return ""
	}
	for _, name := range []string{p.Main, "server.js", "index.js", "app.js"} {
		file := path.Join(folder, name)
		if strings.HasSuffix(name, "js") && t.has(path.Dir(file), path.Base(file)) && nodeListens.MatchString(t.read(file)) {
			return name
		}
	}
	return ""
}

// nodeWebProcess returns the command behind web: in the Procfile of a Node.js server, unless that is the start script.
func (t *tree) nodeWebProcess(m module) (string, place) {
	file := path.Join(m.folder, "Procfile")
	for _, p := range serve.Processes(t.read(file)) {
		if m.kind == project.KindNode && p.Name == "web" && !startScript.MatchString(p.Command) &&
			p.Command != m.pkg.start() {
			return p.Command, place{file, p.Line}
		}
	}
	return "", place{}
}

var startScript = regexp.MustCompile(`^(npm|yarn|pnpm)( run)? start$`)

// otherRuntime matches a script that calls Bun or Deno. Its group is the name of the runtime's package.
var otherRuntime = regexp.MustCompile(`(?:^|[\s;&|])(bun|deno)x?\s`)

// missingRuntime returns the runtime that the start script calls and that the recipe's image lacks, or "".
func (p packageJSON) missingRuntime() string {
	match := otherRuntime.FindStringSubmatch(p.Scripts["start"] + " " + p.start())
	if match == nil || p.Dependencies[match[1]] != "" {
		return ""
	}
	return match[1]
}

// noteRuntime returns the note about a server that does not run because its runtime is missing.
func (f *Found) noteRuntime(m module) project.Note {
	name := folderName(f.tree.root, m.folder)
	return project.Note{File: path.Join(m.folder, "package.json"), LeftOut: name, Text: fmt.Sprintf(
		"%s does not run: its start script needs %s, and pawskind's image has only Node.js. "+
			"Add a Dockerfile beside this file, and run pawskind init --force", name, m.pkg.missingRuntime())}
}
