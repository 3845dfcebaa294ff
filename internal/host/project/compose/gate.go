package compose

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/tree"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/host/confined"
)

// compose-go opens files itself. This file lets each of them pass the gate of package confined before.

// includeGate checks the files of include and extends. compose-go shows it each path after the interpolation, but not
// the folder in which it starts. So it checks the path in all folders in which one can start.
type includeGate struct {
	budget *budget.Budget
	// folders are those of the files so far. compose-go also uses some relative to the working folder.
	folders []string
}

// gateIncludes returns the option that checks them, for a Compose file in a folder.
func gateIncludes(b *budget.Budget, folder string) cli.ProjectOptionsFn {
	g := &includeGate{budget: b, folders: []string{folder}}
	return cli.WithLoadOptions(func(o *loader.Options) {
		if o.Interpolate == nil { // the library first only looks for the files
			return
		}
		casts := maps.Clone(o.Interpolate.TypeCastMapping)
		for path, check := range map[tree.Path]func(base, path string) error{
			"include.[]": g.included, "include.[].path": g.included, "include.[].path.[]": g.included,
			"include.[].env_file": g.file, "include.[].env_file.[]": g.file,
			"include.[].project_directory": g.projectFolder, "*.*.extends.file": g.extended,
		} {
			casts[path] = func(value string) (any, error) {
				err := g.inAllFolders(value, check)
				if errors.Is(err, confined.ErrSkipped) && strings.Contains(string(path), "env_file") {
					return os.DevNull, nil
				}
				return value, err
			}
		}
		o.Interpolate.TypeCastMapping = casts
	})
}

func (g *includeGate) inAllFolders(value string, check func(base, path string) error) error {
	if home, err := os.UserHomeDir(); err == nil && strings.HasPrefix(value, "~") { // in an extended file
		if err := check(home, filepath.Join(home, value[1:])); err != nil {
			return err
		}
	}
	for _, base := range slices.Clone(g.folders) {
		g.budget.Steps(gateSteps)
		path := value
		if !filepath.IsAbs(path) {
			path = filepath.Join(base, value)
		}
		for _, spelling := range confined.Spellings(path) {
			if err := check(base, spelling); err != nil {
				return err
			}
		}
	}
	return nil
}

// gateSteps are charged for each path in each folder.
const gateSteps = 5

func (g *includeGate) file(_, path string) error {
	if isFolder(path) {
		return nil
	}
	if err := confined.Check(path); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	return checkReadable(path)
}

func (g *includeGate) extended(base, path string) error {
	if confined.Exists(path) {
		g.add(filepath.Dir(path))
	}
	return g.file(base, path)
}

func (g *includeGate) included(base, path string) error {
	if !confined.Exists(path) {
		return nil
	}
	return errors.Join(g.file(base, path), g.projectFolder(base, filepath.Dir(path)))
}

func (g *includeGate) projectFolder(base, folder string) error {
	from := folder
	if !isFolder(folder) { // as compose-go does
		from = filepath.Dir(folder)
	}
	if relative, err := filepath.Rel(base, from); err == nil {
		g.add(relative)
	}
	g.add(folder)
	return g.file(base, filepath.Join(folder, ".env"))
}

func (g *includeGate) add(folder string) {
	if !slices.Contains(g.folders, folder) {
		g.folders = append(g.folders, folder)
	}
}

// readable returns the files of a list that may be read. One that counts as empty is left out.
func readable[T any](files []T, path func(T) string) (kept []T, err error) {
	for _, file := range files {
		switch err := confined.Check(path(file)); {
		case err == nil:
			kept = append(kept, file)
		case !errors.Is(err, confined.ErrSkipped):
			return nil, err
		}
	}
	return kept, nil
}

func itself(path string) string { return path }

// withFilesOfServices reads env_file and label_file.
func withFilesOfServices(p *types.Project) (*types.Project, error) {
	all := maps.Clone(p.Services)
	for name, s := range all {
		var env, labels error
		s.EnvFiles, env = readable(s.EnvFiles, func(f types.EnvFile) string { return f.Path })
		s.LabelFiles, labels = readable(s.LabelFiles, itself)
		if err := errors.Join(env, labels); err != nil {
			return nil, err
		}
		p.Services[name] = s
	}
	defer maps.Copy(p.Services, all)
	read, err := p.WithServicesEnvironmentResolved(false)
	if err == nil {
		read, err = read.WithServicesLabelsResolved(false)
	}
	if err != nil {
		return nil, err
	}
	for name, s := range read.Services { // the question names them, too
		s.EnvFiles = all[name].EnvFiles
		read.Services[name] = s
	}
	return read, nil
}
