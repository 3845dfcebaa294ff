package build

import (
	"path/filepath"
	"regexp"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
)

// manager is a package manager of Node.js.
type manager struct {
	// Package is what npm installs to have it; empty for npm itself.
	Package string
	// Install and Prune are commands.
	Install, Prune string
	// Run runs a script of the application, RunWorkspace that of a workspace named @ and of those that it needs.
	Run, RunWorkspace string
	// Node is the version that it needs.
	Node string
}

// Versions for projects that name none. They run on Debian's Node.js.
const (
	yarnClassic = "yarn@1.22.22"
	yarnModern  = "4.18.1"
	pnpm10      = "pnpm@10.34.9"
)

// pnpmVersions are the newest versions that write a lock file of this format.
var pnpmVersions = map[string]string{"5": "pnpm@7.33.7", "6": "pnpm@8.15.9", "9": "pnpm@9.15.9"}

var lockVersion = regexp.MustCompile(`(?m)^lockfileVersion: *'?(\d+)`)

// managerOf chooses the package manager by the field packageManager, or else by the lock file.
func managerOf(root, field string) manager {
	field, _, _ = strings.Cut(field, "+") // a checksum
	name, version, _ := strings.Cut(field, "@")
	yarnLock, _ := confined.ReadFile(filepath.Join(root, "yarn.lock"))
	switch {
	case name == "pnpm" && version != "":
		return pnpm(field)
	case name == "yarn" && strings.HasPrefix(version, "1."):
		return yarn1(field)
	case name == "yarn" && version != "":
		return yarn(version)
	case confined.Exists(filepath.Join(root, "pnpm-lock.yaml")):
		return pnpm(pnpmFor(root))
	case strings.Contains(string(yarnLock), "# yarn lockfile v1"):
		return yarn1(yarnClassic)
	case len(yarnLock) > 0:
		return yarn(yarnModern)
	}
	return npm(root)
}

// pnpmFor returns the version for a lock file. Settings in pnpm-workspace.yaml need version 10.
func pnpmFor(root string) string {
	lock, _ := confined.ReadFile(filepath.Join(root, "pnpm-lock.yaml"))
	workspace, _ := confined.ReadFile(filepath.Join(root, "pnpm-workspace.yaml"))
	if regexp.MustCompile(`(?m)^(overrides|onlyBuiltDependencies|ignoredBuiltDependencies|patchedDependencies):`).
		Match(workspace) {
		return pnpm10
	}
	if match := lockVersion.FindSubmatch(lock); match != nil && pnpmVersions[string(match[1])] != "" {
		return pnpmVersions[string(match[1])]
	}
	return pnpm10
}

func npm(root string) manager {
	m := manager{
		// A lock file of another version of npm can lack optional packages, which only "ci" refuses.
		Install:      "npm ci || npm --legacy-peer-deps install",
		Prune:        "npm prune --omit=dev --ignore-scripts",
		Run:          "npm run",
		RunWorkspace: "npm run --workspace=@",
	}
	if !confined.Exists(filepath.Join(root, "package-lock.json")) &&
		!confined.Exists(filepath.Join(root, "npm-shrinkwrap.json")) {
		m.Install = "npm --legacy-peer-deps install"
	}
	return m
}

func pnpm(version string) manager {
	m := manager{
		Package:      version,
		Install:      "pnpm install --frozen-lockfile || pnpm install --no-frozen-lockfile",
		Prune:        "pnpm install --prod --frozen-lockfile --offline --ignore-scripts",
		Run:          "pnpm run",
		RunWorkspace: "pnpm --filter=@... run",
	}
	if match := regexp.MustCompile(`@(\d\d)\.`).FindStringSubmatch(version); match != nil && match[1] > "10" {
		m.Node = ">=22"
	}
	return m
}

func yarn1(version string) manager {
	return manager{
		Package:      version,
		Install:      "yarn install --frozen-lockfile --ignore-engines --network-timeout 600000",
		Prune:        "yarn install --production --ignore-engines --ignore-scripts --prefer-offline",
		Run:          "yarn run",
		RunWorkspace: "yarn workspace @ run",
	}
}

func yarn(version string) manager {
	return manager{
		Package:      "@yarnpkg/cli-dist@" + version,
		Install:      "yarn install --immutable || yarn install --no-immutable",
		Run:          "yarn run",
		RunWorkspace: "yarn workspaces foreach --recursive --topological-dev --from=@ run",
	}
}

// build returns the command that builds the application, from the folder of the lock file.
func (m manager) build(project nodeProject, app packageJSON) string {
	_, next := app.Dependencies["next"]
	switch {
	case app.Scripts["build"] == "" && next:
		return "cd " + quote(project.Folder) + " && next build"
	case app.Scripts["build"] == "":
		return ""
	case project.Folder == ".":
		return m.Run + " build"
	case confined.Exists(filepath.Join(project.Root, "turbo.json")):
		return "turbo run build --env-mode=loose --filter=" + quote(app.Name)
	}
	return strings.ReplaceAll(m.RunWorkspace, "@", quote(app.Name)) + " build"
}

// quote returns a word of a shell command.
func quote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
