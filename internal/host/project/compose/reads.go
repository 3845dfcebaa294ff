package compose

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/variables"
	"github.com/paws360/pawskind/internal/yamltree"
)

// addReads gives the stack the files whose content these services get, and the secrets that the files can refer to.
func (r *reader) addReads(stack *project.Stack, services, named []string) {
	add := func(service, path string) {
		if info, err := os.Stat(path); err == nil && !info.IsDir() && info.Mode()&fs.ModeSocket == 0 && !isTimeZone(path) {
			stack.Reads = append(stack.Reads, project.Read{Service: service, Path: path})
		}
	}
	add("", filepath.Join(r.lines.folder, ".env"))
	for _, name := range services {
		s := r.project.Services[name]
		for _, v := range s.Volumes {
			if info, err := os.Stat(v.Source); v.Type == types.VolumeTypeBind && err == nil && info.Mode().IsRegular() {
				add(name, v.Source)
			}
		}
		for _, file := range s.EnvFiles {
			add(name, file.Path)
		}
		for _, secret := range s.Secrets {
			add(name, r.project.Secrets[secret.Source].File)
		}
		for _, config := range s.Configs {
			add(name, r.project.Configs[config.Source].File)
		}
	}
	for _, read := range r.buildReads {
		add(read.Service, read.Path)
	}
	for _, file := range named {
		if !slices.ContainsFunc(stack.Reads, func(read project.Read) bool { return read.Path == file }) {
			add("", file)
		}
	}
	if d := stack.Postgres; d != nil {
		for _, v := range d.InitFiles { // links in a folder are followed, too
			_ = filepath.WalkDir(project.Resolve(v.Source), func(path string, _ fs.DirEntry, _ error) error {
				add(d.Service, path)
				return nil
			})
		}
	}
	stack.Secrets = r.secrets(services)
}

// checkReadable returns an error for a file that compose-go would read without end. One that is missing is its matter.
func checkReadable(path string) error {
	info, err := os.Stat(path)
	if err != nil || project.Resolve(path) == os.DevNull {
		return nil //nolint:nilerr // as above
	}
	if info.Size() > confined.MaxFile || info.Mode()&fs.ModeDevice != 0 {
		return fmt.Errorf("%s is a device, or has more than %d MiB", path, confined.MaxFile>>20)
	}
	return nil
}

// namedFiles returns the files that the Compose files name for compose-go to read, also those that these name. It
// refuses one that cannot be read to its end, and charges what compose-go will do with them.
func (l lines) namedFiles(n naming) ([]string, error) {
	n.followed, n.needs = map[[2]string]bool{}, map[string]map[string]bool{}
	for _, f := range l.files {
		leave := n.budget.In(f.name)
		n.read(f.root, l.folder)
		leave()
	}
	chargePaths(n.budget, n.needs)
	return n.files, n.err
}

type naming struct {
	budget *budget.Budget
	env    types.Mapping
	// elsewhere is set if the files of services are not read, and their dependencies not checked.
	elsewhere bool
	files     []string
	followed  map[[2]string]bool
	// needs has the dependencies of each service.
	needs map[string]map[string]bool
	err   error
}

// read adds the files of a document whose paths start in a folder.
func (n *naming) read(document *yaml.Node, folder string) {
	walk(document, nil, func(scalar *yaml.Node) { variables.Charge(n.budget, scalar.Value) })
	for _, entry := range yamltree.Items(yamltree.Get(document, "include")) {
		n.addEnvFiles(yamltree.Get(entry, "env_file"), folder)
		files := n.add(cmp.Or(yamltree.Get(entry, "path"), entry), folder)
		own := n.add(yamltree.Get(entry, "project_directory"), folder)
		for _, file := range files {
			inner := append(own, filepath.Dir(file))[0]
			n.addEnvFiles(&yaml.Node{Kind: yaml.ScalarNode, Value: ".env"}, inner)
			n.follow(file, inner)
		}
	}
	for name, service := range yamltree.Pairs(yamltree.Get(document, "services")) {
		if !n.elsewhere {
			n.addEnvFiles(yamltree.Get(service, "env_file"), folder)
			n.addEnvFiles(yamltree.Get(service, "label_file"), folder)
			n.addNeeds(name, dependencies(service))
		}
		for _, file := range n.add(yamltree.Get(service, "extends", "file"), folder) {
			n.follow(file, filepath.Dir(file))
		}
	}
}

func (n *naming) addEnvFiles(node *yaml.Node, folder string) {
	chargeEnvFiles(n.budget, n.add(node, folder), n.env.Resolve)
}

func (n *naming) addNeeds(service string, others []string) {
	if n.needs[service] == nil {
		n.needs[service] = map[string]bool{}
	}
	for _, other := range others {
		n.needs[service][other] = true
	}
}

func (n *naming) follow(file, folder string) {
	place := [2]string{project.Resolve(file), project.Resolve(folder)}
	if n.followed[place] || n.err != nil {
		return
	}
	n.followed[place] = true
	defer n.budget.In(project.Relative(file))()
	n.budget.Steps(fileSteps)
	var document yaml.Node
	if content, err := confined.ReadFile(file); err == nil { // compose-go reports a missing one
		if err := yamltree.Unmarshal(content, &document); err != nil {
			n.err = fmt.Errorf("%s: %w", filepath.Base(file), err)
			return
		}
		n.read(&document, folder)
	}
}

// add adds the paths below a node, and returns them.
func (n *naming) add(node *yaml.Node, folder string) (paths []string) {
	if node == nil {
		return nil
	}
	walk(node, nil, func(scalar *yaml.Node) {
		path, _ := variables.Substitute(n.budget, scalar.Value, n.env.Resolve) // compose-go reports a wrong one
		if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(path, "~") {
			path = home + path[1:]
		}
		if !filepath.IsAbs(path) {
			path = filepath.Join(folder, path)
		}
		paths, n.err = append(paths, path), cmp.Or(n.err, checkReadable(path))
	})
	n.files = append(n.files, paths...)
	return paths
}
