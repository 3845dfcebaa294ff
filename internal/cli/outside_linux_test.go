package cli

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/paws360/pawskind/internal/host/engine/enginetest"
	"github.com/paws360/pawskind/internal/host/project"
)

// markers are the files of the folder beside a cloned repository.
var markers = map[string]string{
	"env": "A=marker\n", ".env": "A=marker\n", "Dockerfile": "FROM scratch\nCOPY . /\n", "bin/tool": "marker",
	"compose.yaml": "services: {other: {image: marker}}\n", "sql/V1__a.sql": "SELECT 1;", "settings.yaml": "nodes: 1\n",
	"resource.yaml":          "apiVersion: paws360.io/v1alpha1\nkind: PawsEnvironment\n",
	"package.json":           `{"scripts": {"start": "a"}}`,
	"k8s/kustomization.yaml": "resources: [a.yaml]\n",
	"k8s/a.yaml":             "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n",
}

// use is a place in which a repository names a path. In its files, PATH stands for a way to the target, and a content
// that begins with -> makes a link.
type use struct {
	target string
	files  map[string]string
}

func inCompose(target, text string) use { return use{target, map[string]string{"compose.yaml": text}} }

func inService(target, keys string) use {
	return inCompose(target, "services:\n  web: {build: ., "+keys+"}\n")
}

func inSettings(target, text string) use {
	return use{target, map[string]string{project.File: "ports: auto\n" + text}}
}

const plainService = "services: {web: {build: .}}\n"

var uses = map[string]use{
	"env_file":   inService("env", "env_file: 'PATH'"),
	"label_file": inService("env", "label_file: 'PATH'"),
	"file":       inService("env", "volumes: ['PATH:/a']"),
	"new folder": inService("new", "volumes: ['./made:/m', 'PATH:/a']"),
	"extends":    inService("compose.yaml", "extends: {service: other, file: 'PATH'}"),
	"secret":     inCompose("env", "secrets: {s: {file: 'PATH'}}\nservices: {web: {build: ., secrets: [s]}}"),
	"build secret": inCompose("env",
		"secrets: {s: {file: 'PATH'}}\nservices: {web: {build: {context: ., secrets: [s]}}}"),
	"context":    inCompose(".", "services: {web: {build: 'PATH', volumes: ['./made:/m']}}"),
	"Dockerfile": inCompose("Dockerfile", "services: {web: {build: {context: ., dockerfile: 'PATH'}}}"),
	"further context": inCompose(".",
		"services: {web: {build: {dockerfile_inline: 'FROM more', additional_contexts: {more: 'PATH'}}}}"),
	"init scripts": inCompose("sql",
		"services: {web: {build: .}, db: {image: postgres, volumes: ['PATH:/docker-entrypoint-initdb.d']}}"),
	"include":         inCompose("compose.yaml", "include: ['PATH']\n"+plainService),
	"second document": inCompose("compose.yaml", plainService+"---\ninclude: [{path: ['PATH']}]\n"),
	"merged service": inCompose("compose.yaml",
		"x-a: &a {web: {extends: {service: other, file: 'PATH'}}}\nservices: {<<: *a}"),
	"include's env":    inCompose("env", "include: [{path: own.yaml, env_file: 'PATH'}]\n"+plainService),
	"include's folder": inCompose(".", "include: [{path: own.yaml, project_directory: 'PATH'}]\n"+plainService),
	".env":             {"env", map[string]string{".env": "->PATH"}},
	"override":         {"compose.yaml", map[string]string{"compose.override.yaml": "->PATH"}},
	"pawskind.yaml":    {"settings.yaml", map[string]string{project.File: "->PATH"}},
	"compose":          inSettings("compose.yaml", "compose: 'PATH'"),
	"environment":      inSettings("resource.yaml", "environment: 'PATH'"),
	"dataDir":          inSettings("new", "dataDir: 'PATH'"),
	"app":              inSettings(".", "apps: {web: {path: 'PATH'}}"),
	"target of diff":   inSettings("k8s", "parity: {targets: {staging: 'PATH'}}"),
	"rules of diff":    inSettings("env", "parity: {rules: 'PATH'}"),
	"base of kustomize": {"k8s", map[string]string{
		"k8s/staging/kustomization.yaml": "resources: [base]", "k8s/staging/base": "->ABSOLUTE",
	}},
	"variable of an include": {"compose.yaml", map[string]string{
		"compose.yaml": "include: [{path: inner.yaml, env_file: inner.env}]\n" + plainService,
		"inner.env":    "FILE='PATH'", "inner.yaml": "include: ['${FILE:-own.yaml}']",
	}},
	"home folder of an extended file": {"compose.yaml", map[string]string{
		"compose.yaml": "services: {web: {extends: {service: a, file: a.yaml}}}",
		"a.yaml":       "services: {a: {extends: {service: other, file: ~/../outside/compose.yaml}}}",
	}},
	"version of a workflow": {"env", map[string]string{".github/workflows/ci.yml": "on: push\njobs: {a: {runs-on: " +
		"ubuntu-latest, steps: [{uses: actions/setup-node@v4, with: {node-version-file: 'PATH'}}]}}"}},
	"folder that a recipe finds": {".", map[string]string{
		"Dockerfile": "FROM node\nCOPY sub/ /\n", "sub": "->PATH",
	}},
	"migrations": {"empty", map[string]string{
		project.File: "ports: auto\napps: {web: {path: ., migrations: 'PATH'}}", "compose.yaml": "services: {}",
	}},
	"claim": inSettings("", "spec: {apps: [{name: web, image: a, container: {mounts: "+
		"[{path: /a, claim: ../../../../../outside/bin}]}}]}"),
}

// twisted are ways outside with ".." after a link. The system and filepath.Clean find different folders for them.
var twisted = []string{"SHOP/below/..", "SHOP/deep/../../outside", "/proc/self/cwd/../outside"}

// way returns a random path from the repository to a file of the folder outside, and adds the links that it needs.
func way(random *rand.Rand, outside, target string, files map[string]string) string {
	path := []string{"../outside", outside, "./made/../../outside", "./folder/../../outside"}[random.IntN(4)]
	for i := range random.IntN(3) {
		name := fmt.Sprint("link", i)
		if random.IntN(3) == 0 { // the link leads all the way
			path, target = path+"/"+target, "."
		}
		files[name], path = "->"+path, "./"+name
	}
	return strings.TrimSuffix(path+"/"+target, "/.")
}

func writeTree(t *testing.T, root string, files map[string]string) {
	for name, content := range files {
		file := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		if target, isLink := strings.CutPrefix(content, "->"); isLink {
			require.NoError(t, os.Symlink(target, file))
		} else {
			require.NoError(t, os.WriteFile(file, []byte(content), 0o644))
		}
	}
}

// watch returns a function that names the files of a folder that were read, changed or created since its last call.
func watch(t *testing.T, top string) (touched func() []string) {
	events, err := unix.InotifyInit1(unix.IN_NONBLOCK | unix.IN_CLOEXEC)
	require.NoError(t, err)
	t.Cleanup(func() { _ = unix.Close(events) })
	require.NoError(t, filepath.WalkDir(top, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() {
			_, err = unix.InotifyAddWatch(events, path, unix.IN_ALL_EVENTS&^unix.IN_CLOSE&^unix.IN_ACCESS)
		}
		return err
	}))
	return func() (names []string) {
		buffer := make([]byte, 1<<20)
		n, _ := unix.Read(events, buffer) // it fails if there is no event
		for rest := buffer[:max(n, 0)]; len(rest) > 0; {
			kind, end := binary.NativeEndian.Uint32(rest[4:]), unix.SizeofInotifyEvent+binary.NativeEndian.Uint32(rest[12:])
			if kind != unix.IN_OPEN|unix.IN_ISDIR { // the names in a folder can be listed
				names = append(names, string(bytes.TrimRight(rest[unix.SizeofInotifyEvent:end], "\x00")))
			}
			rest = rest[end:]
		}
		return names
	}
}

// runWithoutTerminal runs a command line, and returns what it prints.
func runWithoutTerminal(t *testing.T, line string) string {
	out, err := os.Create(filepath.Join(t.TempDir(), "out"))
	require.NoError(t, err)
	stdout, stderr := os.Stdout, os.Stderr
	os.Stdout, os.Stderr = out, out
	_ = Run(t.Context(), "", strings.Fields(line))
	os.Stdout, os.Stderr = stdout, stderr
	require.NoError(t, out.Close())
	text, err := os.ReadFile(out.Name())
	require.NoError(t, err)
	return string(text)
}

// Without consent, no command touches a file outside of the repository. With it, each use does.
func TestCommands_TouchNothingOutsideWithoutConsent(t *testing.T) {
	source, err := filepath.Abs("../..")
	require.NoError(t, err)
	lines := []string{
		"up --dry-run", "init --print", "up", "images build web --set source=" + source, "diff", "ci --list -o json",
		"db migrate new a", "cleanup --list",
	}
	enginetest.New(t, "docker", `info*) echo '{"ServerVersion": "28.1.0", "NCPU": 8, "MemTotal": 34359738368}' ;;
		ps*) ;;
		*) exit 1 ;;`)
	for i, name := range slices.Sorted(maps.Keys(uses)) {
		for round := range 3 + len(twisted) {
			t.Run(fmt.Sprint(name, " ", round), func(t *testing.T) {
				top := project.Resolve(t.TempDir())
				t.Setenv("HOME", top+"/home")
				t.Setenv("XDG_CONFIG_HOME", "")
				writeTree(t, top+"/outside", markers)
				require.NoError(t, os.Mkdir(top+"/outside/empty", 0o755))
				files := map[string]string{
					project.File: "ports: auto\ncompose: compose.yaml\n", "compose.yaml": plainService, "folder/a": "",
					"Dockerfile": "FROM scratch\nCOPY . /\n", "own.yaml": "services: {own: {image: a}}",
				}
				path := "../outside/" + uses[name].target
				switch {
				case round >= 3:
					files["deep"], files["below"], files["folder/inner/a"] = "->folder/inner", "->../outside/bin", ""
					path = strings.Replace(twisted[round-3], "SHOP", top+"/shop", 1) + "/" + uses[name].target
				case round > 0:
					path = way(rand.New(rand.NewPCG(uint64(i), uint64(round))), top+"/outside", uses[name].target, files)
				}
				paths := strings.NewReplacer("PATH", path, "ABSOLUTE", top+"/outside/"+uses[name].target)
				for file, content := range uses[name].files {
					files[file] = paths.Replace(content)
				}
				writeTree(t, top+"/shop", files)
				t.Chdir(top + "/shop")
				require.NoError(t, exec.Command("git", "init", "--quiet").Run())
				touched := watch(t, top+"/outside")
				for _, line := range slices.Concat(lines, lines[:1]) { // up can have created what a link needs
					out := runWithoutTerminal(t, line)
					require.Empty(t, touched(), "%s with %v:\n%s", line, files, out)
				}
				if round > 0 || uses[name].target == "" {
					return
				}
				out := ""
				for _, line := range lines[2:] {
					out += runWithoutTerminal(t, line+" --yes")
				}
				require.NotEmpty(t, touched(), out)
			})
		}
	}
}

// Only a running database reads them, so the test above cannot see that they are used.
func TestUp_AsksForInitScriptsOutside(t *testing.T) {
	top := project.Resolve(t.TempDir())
	t.Setenv("HOME", top+"/home")
	t.Setenv("XDG_CONFIG_HOME", "")
	writeTree(t, top, map[string]string{
		"outside/tables.sql": "SELECT 1;", "shop/Dockerfile": "FROM scratch\n",
		"shop/" + project.File: "ports: auto\napps: {web: {path: ., initScripts: [../outside/tables.sql]}}",
	})
	t.Chdir(top + "/shop")
	enginetest.New(t, "docker", `info*) echo '{"ServerVersion": "28.1.0", "NCPU": 8, "MemTotal": 34359738368}' ;;
		ps*) ;;
		*) exit 1 ;;`)
	require.Regexp(t, `(?s)outside/tables\.sql.*--yes`, runWithoutTerminal(t, "up"))
}
