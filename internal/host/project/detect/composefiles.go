package detect

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"

	"github.com/paws360/pawskind/internal/yamltree"
)

var (
	composeName = regexp.MustCompile(`(?i)^(docker-)?compose([.-].+)?\.ya?ml$`)
	// composePurpose matches Compose files that are not for development.
	composePurpose = regexp.MustCompile(`(?i)\b(prod|production|stag\w*|ci|tests?|e2e|monitoring|observability|deploy)\b`)
)

// composeFiles returns the Compose files, the most suitable one first: one of docker compose's names in the root, then
// those that build most services.
func (t *tree) composeFiles() []string {
	type candidate struct {
		file  string
		rank  int
		built int
	}
	var candidates []candidate
	for _, folder := range t.names {
		for _, name := range t.folders[folder] {
			isDefault := folder == "." && slices.Contains(cli.DefaultFileNames, name) // also if git ignores it
			if !composeName.MatchString(name) || strings.Contains(name, "override") || !isDefault && !t.has(folder, name) {
				continue
			}
			file := path.Join(folder, name)
			services, built := composeServices(t.read(file))
			// One that docker compose would use is never passed over in silence. Its reader reports the error.
			if services == 0 || services < 0 && !isDefault {
				continue
			}
			c := candidate{file, depth(folder) * 10, built}
			if at := slices.Index(cli.DefaultFileNames, name); at >= 0 {
				c.rank += at
			} else {
				c.rank += 5
			}
			if composePurpose.MatchString(file) {
				c.rank += 100
			}
			candidates = append(candidates, c)
		}
	}
	slices.SortStableFunc(candidates, func(a, b candidate) int {
		if a.rank < 5 || b.rank < 5 { // docker compose finds it by itself
			return cmp.Compare(a.rank, b.rank)
		}
		return cmp.Or(cmp.Compare(b.built, a.built), cmp.Compare(a.rank, b.rank))
	})
	var files []string
	for _, c := range candidates {
		files = append(files, c.file)
	}
	return files
}

// composeServices counts the services of a Compose file, and those that are built. It returns -1 for a file that is no
// YAML.
func composeServices(content string) (services, built int) {
	var file struct {
		Services map[string]map[string]any `yaml:"services"`
		Include  []any                     `yaml:"include"`
	}
	if err := yamltree.Unmarshal([]byte(content), &file); err != nil {
		return -1, 0
	}
	for _, service := range file.Services {
		if service["build"] != nil {
			built++
		}
	}
	return len(file.Services) + len(file.Include), built
}
