package compose

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/compose-spec/compose-go/v2/types"
	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/confined"
	"github.com/paws360/pawskind/internal/parity"
	"github.com/paws360/pawskind/internal/project"
	"github.com/paws360/pawskind/internal/yamltree"
)

// addReads gives the stack the files whose content these services get, and the secrets that the files can refer to.
func (r *reader) addReads(stack *project.Stack, services []string) {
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
	if d := stack.Postgres; d != nil {
		for _, v := range d.InitFiles { // links in a folder are followed, too
			_ = filepath.WalkDir(project.Resolve(v.Source), func(path string, _ fs.DirEntry, _ error) error {
				add(d.Service, path)
				return nil
			})
		}
	}
	for name, value := range r.project.Environment {
		stack.Secrets = append(stack.Secrets, parity.SecretsIn(name, value)...)
	}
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

// checkNamedFiles is checkReadable for the files that the Compose files name by a plain path.
func (l lines) checkNamedFiles() (err error) {
	for _, f := range l.files {
		nodes := []*yaml.Node{yamltree.Get(f.root, "include")}
		for _, service := range yamltree.Pairs(yamltree.Get(f.root, "services")) {
			for _, key := range []string{"env_file", "label_file", "extends"} {
				nodes = append(nodes, yamltree.Get(service, key))
			}
		}
		for _, node := range nodes {
			if node == nil {
				continue
			}
			walk(node, nil, func(scalar *yaml.Node) {
				path := scalar.Value
				if !filepath.IsAbs(path) {
					path = filepath.Join(l.folder, path)
				}
				if err == nil {
					err = checkReadable(path)
				}
			})
		}
	}
	return err
}
