package compose

import (
	"errors"
	"os"
	"path"
	"path/filepath"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
)

// maxBytes is how much an app can have in files that are no mounts. Kubernetes keeps it in a Secret, which holds 1 MiB.
const maxBytes = 900 << 10

var (
	errTooLarge = errors.New("too large to mount")
	errExternal = errors.New("stored outside the project")
)

// files returns what a service reads besides the mounts of the project: single files from elsewhere on this machine,
// and secrets and configs whose content is in the Compose file or in a variable.
func (r *reader) files(s types.ServiceConfig) []project.Mount {
	var list []project.Mount
	size := 0
	add := func(at place, target string, content []byte, executable bool, err error) {
		switch {
		case errors.Is(err, errTooLarge) || size+len(content) > maxBytes:
			r.note(at, "%s is not mounted into %s: it is too large. Copy it into the project, and mount the copy",
				target, s.Name)
		case errors.Is(err, errExternal):
			r.note(at, "%s is not mounted into %s: it is external, so only Docker Swarm has it. "+
				"Put its content into a file, and replace external with file: PATH", target, s.Name)
		case err != nil:
			r.note(at, "%s is not mounted into %s: it cannot be read", target, s.Name)
		default:
			size += len(content)
			list = append(list, oneFile(target, content, executable))
		}
	}
	for _, v := range s.Volumes {
		info, err := os.Stat(v.Source)
		if v.Type == types.VolumeTypeBind && err == nil && info.Mode().IsRegular() && !r.inProject(v.Source) {
			content, err := readFile(v.Source, info.Size())
			add(r.lines.find(s.Name, "volumes", v.Target), v.Target, content, info.Mode()&0o100 != 0, err)
		}
	}
	for _, secret := range s.Secrets {
		if object := types.FileObjectConfig(r.project.Secrets[secret.Source]); !r.inProject(object.File) {
			value, err := r.content(object)
			add(r.lines.find(s.Name, "secrets", secret.Source), secretTarget(secret), value, false, err)
		}
	}
	for _, config := range s.Configs {
		if object := types.FileObjectConfig(r.project.Configs[config.Source]); !r.inProject(object.File) {
			value, err := r.content(object)
			add(r.lines.find(s.Name, "configs", config.Source), configTarget(config), value, false, err)
		}
	}
	return list
}

// inProject reports whether a file exists in the project's folder, which the nodes of the cluster mount.
func (r *reader) inProject(file string) bool {
	if file == "" || !confined.Exists(file) {
		return false
	}
	resolved, err := filepath.EvalSymlinks(file)
	return err == nil && project.Within(r.real, resolved)
}

func readFile(name string, size int64) ([]byte, error) {
	if size > maxBytes {
		return nil, errTooLarge
	}
	return confined.ReadFile(name)
}

// secretTarget returns where a secret is in the container.
func secretTarget(secret types.ServiceSecretConfig) string {
	if path.IsAbs(secret.Target) {
		return secret.Target
	}
	if secret.Target != "" {
		return path.Join("/run/secrets", secret.Target)
	}
	return path.Join("/run/secrets", secret.Source)
}

// configTarget returns where a config is in the container.
func configTarget(config types.ServiceConfigObjConfig) string {
	if config.Target != "" {
		return config.Target
	}
	return "/" + config.Source
}

// content returns the content of a secret or a config of the Compose file.
func (r *reader) content(object types.FileObjectConfig) ([]byte, error) {
	if object.External {
		return nil, errExternal
	}
	if object.Content != "" || object.Environment != "" {
		return r.inline(object), nil
	}
	return confined.ReadFile(object.File)
}

// inline returns the content of a secret or a config that has no file.
func (r *reader) inline(object types.FileObjectConfig) []byte {
	if object.Content != "" {
		return []byte(object.Content)
	}
	return []byte(r.project.Environment[object.Environment])
}

func oneFile(target string, content []byte, executable bool) project.Mount {
	file := project.MountedFile{Name: path.Base(target), Content: content, Executable: executable}
	return project.Mount{Path: target, Single: true, Files: []project.MountedFile{file}}
}
