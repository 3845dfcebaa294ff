package compose

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/template"
	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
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
// refuses one that cannot be read to its end.
func (l lines) namedFiles(env types.Mapping) ([]string, error) {
	n := naming{env: env, followed: map[[2]string]bool{}}
	for _, f := range l.files {
		n.read(f.root, l.folder)
	}
	return n.files, n.err
}

type naming struct {
	env      types.Mapping
	files    []string
	followed map[[2]string]bool
	err      error
}

// read adds the files of a document whose paths start in a folder.
func (n *naming) read(document *yaml.Node, folder string) {
	for _, entry := range yamltree.Items(yamltree.Get(document, "include")) {
		n.add(yamltree.Get(entry, "env_file"), folder)
		files := n.add(cmp.Or(yamltree.Get(entry, "path"), entry), folder)
		own := n.add(yamltree.Get(entry, "project_directory"), folder)
		for _, file := range files {
			inner := append(own, filepath.Dir(file))[0]
			n.add(&yaml.Node{Kind: yaml.ScalarNode, Value: ".env"}, inner)
			n.follow(file, inner)
		}
	}
	for _, service := range yamltree.Pairs(yamltree.Get(document, "services")) {
		n.add(yamltree.Get(service, "env_file"), folder)
		n.add(yamltree.Get(service, "label_file"), folder)
		for _, file := range n.add(yamltree.Get(service, "extends", "file"), folder) {
			n.follow(file, filepath.Dir(file))
		}
	}
}

func (n *naming) follow(file, folder string) {
	place := [2]string{project.Resolve(file), project.Resolve(folder)}
	if n.followed[place] || n.err != nil {
		return
	}
	n.followed[place] = true
	var document yaml.Node
	if content, err := confined.ReadFile(file); err == nil { // compose-go reports a missing one
		if n.err = yamltree.Unmarshal(content, &document); n.err == nil {
			n.read(&document, folder)
		}
	}
}

// add adds the paths below a node, and returns them.
func (n *naming) add(node *yaml.Node, folder string) (paths []string) {
	if node == nil {
		return nil
	}
	walk(node, nil, func(scalar *yaml.Node) {
		path, _ := template.Substitute(scalar.Value, n.env.Resolve) // compose-go reports a wrong one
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
