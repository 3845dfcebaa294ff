package consent

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
)

// Of returns what a project wants. Its stack must be read.
func Of(c *project.Config, env *v1alpha1.PawsEnvironment) []Want {
	byFile := func(key, value string) string {
		if c.ByUser(key) {
			return ""
		}
		return value
	}
	dataDir := byFile("dataDir", c.DataDir)
	if isUsual(c) {
		dataDir = ""
	}
	stack := c.Stack
	stack.Reads = append(sqlFiles(stack.Apps), stack.Reads...)
	return List(Facts{
		Own: repositoryOf(project.Resolve(c.Root)), Stack: stack, Apps: env.Spec.Apps, Resolve: project.Resolve,
		Bind: byFile("bind", c.Bind), DataDir: dataDir, NoPolicies: c.WithoutPolicies && !c.ByUser("networkPolicies"),
		Files: append(slices.Clone(c.Refused), byFile("auditPolicy", c.AuditPolicy)),
	})
}

// sqlFiles returns the files that apps name as migrations, seeds and init scripts, unless they are among their sources.
func sqlFiles(apps []project.App) (list []project.Read) {
	for _, app := range apps {
		for _, path := range append([]string{app.Migrations, app.Seed}, app.InitScripts...) {
			if path == "" {
				continue
			}
			if !filepath.IsAbs(path) {
				path = filepath.Join(app.Path, path)
			}
			_ = filepath.WalkDir(project.Resolve(path), func(file string, entry fs.DirEntry, err error) error {
				if err == nil && !entry.IsDir() && !project.Within(project.Resolve(app.Path), project.Resolve(file)) {
					list = append(list, project.Read{Service: app.Name, Path: file})
				}
				return nil
			})
		}
	}
	return list
}

// OfFound returns what a stack wants that no pawskind.yaml changes yet, with the files of a Survey.
func OfFound(root string, stack project.Stack, refused []string) []Want {
	return List(Facts{
		Own: repositoryOf(project.Resolve(root)), Stack: stack, Files: refused, Resolve: project.Resolve,
	})
}

// repositoryOf returns the folder of the repository that has a project, or that of the project. A repository in the
// home folder, as for dotfiles, does not count.
func repositoryOf(root string) string {
	home, _ := os.UserHomeDir() // without one, no folder is left out
	for folder := root; folder != filepath.Dir(folder) && !project.Within(folder, project.Resolve(home)); {
		if _, err := os.Lstat(filepath.Join(folder, ".git")); err == nil {
			return folder
		}
		folder = filepath.Dir(folder)
	}
	return root
}

// isUsual reports whether the data is in its usual folder. A link of the user can lead that to another disk.
func isUsual(c *project.Config) bool {
	return c.DataDir == filepath.Join(c.Local(), "data") && confined.IsOwn(c.DataDir)
}

// NotRead returns a note for each file that a Survey has left out.
func NotRead(refused []string) (notes []project.Note) {
	for _, file := range refused {
		notes = append(notes, project.Note{
			Text: file + " is outside of the project, so it counts as empty here. To read it, add --yes",
		})
	}
	return notes
}
