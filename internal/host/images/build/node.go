package build

import (
	"encoding/json"
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	"github.com/paws360/pawskind/internal/host/confined"
)

// packageJSON is the part of a package.json that matters for a build.
type packageJSON struct {
	Name            string
	Scripts         map[string]string
	Dependencies    map[string]string
	DevDependencies map[string]string
	PackageManager  string
	Engines         struct{ Node string }
	Volta           struct{ Node string }
	Workspaces      any
}

func readPackage(folder string) (packageJSON, error) {
	var p packageJSON
	text, err := confined.ReadFile(filepath.Join(folder, "package.json"))
	if err != nil {
		return p, err
	}
	return p, json.Unmarshal(text, &p)
}

// nodeProject is how a Node.js application is built.
type nodeProject struct {
	// Root is the folder with the lock file, Folder the application in it: a path, or a dot.
	Root, Folder string
	// Node is the version to install from npm. If empty, Debian's is used.
	Node string
	// Manager is the package of pnpm or yarn; empty for npm.
	Manager string
	// Install, Build and Prune are the commands for dependencies, application and the removal of what only the build
	// needs. Build and Prune can be empty.
	Install, Build, Prune string
	// Cache is a folder in the image that the application writes to.
	Cache string
	// Standalone is set for applications that "next start" runs. A server with only the files that it needs takes its
	// place, unless next.config asks for another output.
	Standalone bool
	// Scripts is set if installing runs scripts of the project, which need its sources.
	Scripts bool
}

var locks = []string{"package-lock.json", "npm-shrinkwrap.json", "pnpm-lock.yaml", "yarn.lock"}

// readNode finds out how an application is built. It can be a workspace of a larger project.
func readNode(folder string) (nodeProject, error) {
	app, err := readPackage(folder)
	if err != nil {
		return nodeProject{}, err
	}
	project := nodeProject{Root: workspaceRoot(folder)}
	root, err := readPackage(project.Root)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return project, err
	}
	relative, err := filepath.Rel(project.Root, folder)
	if err != nil {
		return project, err
	}
	project.Folder = filepath.ToSlash(relative)
	project.Scripts = slices.ContainsFunc(
		[]string{"preinstall", "install", "postinstall", "prepare"},
		func(name string) bool {
			return root.Scripts[name] != "" && !harmless.MatchString(root.Scripts[name])
		},
	)
	tool := managerOf(project.Root, root.PackageManager)
	project.Manager = tool.Package
	project.Node = nodeVersion(tool.Node, app.Engines.Node, root.Engines.Node, root.Volta.Node,
		versionFile(project.Root, ".nvmrc"), versionFile(project.Root, ".node-version"))
	project.Install = tool.Install
	project.Build = tool.build(project, app)
	project.Cache = "/tmp"
	if app.Dependencies["next"] != "" {
		project.Cache = path.Join("/app", project.Folder, ".next/cache")
	}
	project.Standalone = app.Dependencies["next"] != "" && nextStart.MatchString(app.Scripts["start"])
	if project.Folder == "." && app.startsWithoutTools(folder) {
		project.Prune = tool.Prune
	}
	return project, nil
}

var nextStart = regexp.MustCompile(`^(next start( -p \d+| --port[ =]\d+)?)?$`)

// harmless matches scripts after an installation that need no sources, or only the schema of Prisma.
var harmless = regexp.MustCompile(
	`^(husky( install)?|patch-package|prisma generate|next telemetry disable)( \|\| true)?$`,
)

// workspaceRoot returns the folder with the lock file: the application's own, or that of the workspaces around it.
func workspaceRoot(folder string) string {
	for root := folder; ; root = filepath.Dir(root) {
		if slices.ContainsFunc(locks, func(lock string) bool { return confined.Exists(filepath.Join(root, lock)) }) {
			p, _ := readPackage(root)
			if root == folder || p.Workspaces != nil || confined.Exists(filepath.Join(root, "pnpm-workspace.yaml")) {
				return root
			}
		}
		if root == filepath.Dir(root) || confined.Exists(filepath.Join(root, ".git")) {
			return folder
		}
	}
}

// Versions of Node.js: that of Debian trixie, and others from npm.
const debianNode = "20.19.2"

var npmNodes = []string{"22.23.3", "24.21.0"}

// nodeVersion returns the first version that fits all wishes, and nothing for Debian's or if none fits.
func nodeVersion(wishes ...string) string {
	for _, version := range append([]string{debianNode}, npmNodes...) {
		fits := !slices.ContainsFunc(wishes, func(wish string) bool {
			constraint, err := semver.NewConstraint(wish)
			return wish != "" && err == nil && !constraint.Check(semver.MustParse(version))
		})
		if fits && version != debianNode {
			return version
		}
		if fits {
			break
		}
	}
	return ""
}

var firstNumber = regexp.MustCompile(`^v?(\d+)`)

// versionFile returns the major version in a file such as .nvmrc, as a constraint.
func versionFile(folder, name string) string {
	text, _ := confined.ReadFile(filepath.Join(folder, name))
	if match := firstNumber.FindSubmatch(text); match != nil {
		return "^" + string(match[1])
	}
	return ""
}

// startsWithoutTools reports whether the start script needs no development dependencies.
func (p packageJSON) startsWithoutTools(folder string) bool {
	_, prisma := p.Dependencies["@prisma/client"] // pruning would remove the generated client
	return !prisma && !confined.Exists(filepath.Join(folder, "next.config.ts")) && p.runs("start", 0)
}

// runs reports whether a script uses nothing but Node.js and production dependencies.
func (p packageJSON) runs(script string, depth int) bool {
	text := p.Scripts[script]
	for name := range p.DevDependencies {
		if strings.Contains(text, name) {
			return false
		}
	}
	for _, command := range regexp.MustCompile(`&&|\|\||[;|]`).Split(text, -1) {
		words := slices.DeleteFunc(strings.Fields(command), func(word string) bool {
			return strings.Contains(word, "=") || word == "cross-env" || word == "exec"
		})
		if len(words) == 0 {
			continue
		}
		_, installed := p.Dependencies[words[0]]
		nested := slices.Contains([]string{"npm", "yarn", "pnpm"}, words[0]) && depth < 5 &&
			p.Scripts[words[len(words)-1]] != "" && p.runs(words[len(words)-1], depth+1)
		if words[0] != "node" && !installed && !nested {
			return false
		}
	}
	return true
}

// manifest reports whether installing the dependencies needs a file.
func (p nodeProject) manifest(name string) bool {
	if p.Scripts {
		return true
	}
	base := path.Base(name)
	return slices.Contains(locks, base) || base == "package.json" || base == "pnpm-workspace.yaml" ||
		slices.Contains([]string{".npmrc", ".yarnrc", ".yarnrc.yml", ".pnpmfile.cjs", "prisma.config.ts"}, base) ||
		strings.HasPrefix(name, "patches/") || strings.HasPrefix(name, ".yarn/") || path.Ext(name) == ".prisma"
}
