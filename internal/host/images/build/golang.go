package build

import (
	gobuild "go/build"
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project/serve"
)

// goProject is how a Go server is built.
type goProject struct {
	// Root is the folder with the whole project, Module that of go.mod in it, and Command the main package in that:
	// paths, or a dot.
	Root, Module, Command string
	// Native is set if a dependency is written in C.
	Native bool
}

var (
	// localModule matches a module of the same repository that takes the place of a published one.
	localModule = regexp.MustCompile(`(?m)=>\s*(\.\.?/\S*)`)
	// nativeGo matches modules that need a C compiler.
	nativeGo = regexp.MustCompile(`(?m)^\s*(?:require\s+)?(github\.com/(mattn/go-sqlite3|` +
		`confluentinc/confluent-kafka-go|h2non/bimg|davidbyttow/govips)\S*)\s`)
)

// readGo finds the module of a command, and the folder with all modules that it needs.
func readGo(folder string) (goProject, error) {
	module := folder
	for !confined.Exists(filepath.Join(module, "go.mod")) && module != filepath.Dir(module) {
		module = filepath.Dir(module)
	}
	content, err := confined.ReadFile(filepath.Join(module, "go.mod"))
	if err != nil {
		return goProject{}, err
	}
	root := module
	for parent := module; ; parent = filepath.Dir(parent) {
		if confined.Exists(filepath.Join(parent, "go.work")) {
			root = parent
		}
		if confined.Exists(filepath.Join(parent, ".git")) || parent == filepath.Dir(parent) {
			break
		}
	}
	for _, match := range localModule.FindAllSubmatch(content, -1) {
		for !strings.HasPrefix(filepath.Join(module, string(match[1]))+"/", strings.TrimSuffix(root, "/")+"/") {
			root = filepath.Dir(root)
		}
	}
	p := goProject{Root: root, Native: nativeGo.Match(content)}
	if p.Module, err = filepath.Rel(root, module); err != nil {
		return p, err
	}
	p.Command, err = filepath.Rel(module, folder)
	return p, err
}

func (p goProject) describe(w *way) {
	w.image.Context, w.image.Takes = p.Root, time.Minute
	maps.Copy(w.image.Args, map[string]string{"MODULE": p.Module, "COMMAND": p.Command})
	if p.Native {
		w.image.Args["CGO_ENABLED"], w.image.Args["COMPILE"] = "1", "gcc g++ libc6-dev pkg-config"
	}
}

// manifest reports whether fetching the modules needs a file.
func (p goProject) manifest(name string) bool {
	return slices.Contains([]string{"go.mod", "go.sum", "go.work", "go.work.sum"}, path.Base(name)) ||
		strings.HasPrefix(name, path.Join(p.Module, "vendor")+"/")
}

// imports returns the packages of other modules that the sources of a server import. The standard library has no dots.
func (p goProject) imports(names []string) []string {
	target := gobuild.Default
	target.GOOS, target.CgoEnabled = "linux", p.Native
	content, _ := confined.ReadFile(filepath.Join(p.Root, p.Module, "go.mod"))
	var found []string
	for _, name := range names {
		folder, file := filepath.Split(filepath.Join(p.Root, name))
		if path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") || strings.Contains(name, "vendor/") {
			continue
		}
		if matches, err := target.MatchFile(folder, file); err != nil || !matches {
			continue
		}
		text, _ := confined.ReadFile(filepath.Join(folder, file))
		for _, imported := range serve.GoImports(string(text)) {
			if required(string(content), imported) {
				found = append(found, imported)
			}
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// required reports whether go.mod requires the module of a package.
func required(gomod, name string) bool {
	for module := name; strings.Contains(module, "."); module = path.Dir(module) {
		if strings.Contains(gomod, "\t"+module+" v") || strings.Contains(gomod, "require "+module+" v") {
			return true
		}
		if !strings.Contains(module, "/") {
			return false
		}
	}
	return false
}
