package plan

import (
	"context"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/compose"
	"github.com/paws360/pawskind/internal/host/project/detect"
	"github.com/paws360/pawskind/internal/problem"
)

// forTests matches the names of Compose files whose services run tests and end.
var forTests = regexp.MustCompile(`(?i)\b(ci|tests?|e2e)\b`)

// otherFiles returns the notes about Compose files that are not used: one for whole stacks, which can only replace the
// files in use, and one for those that can be merged.
func otherFiles(folder string, found detect.Found, stack project.Stack) (notes []project.Note) {
	first := found.Compose[0]
	var alternatives, additions []string
	// The first file of each kind is the example in the advice.
	last := slices.DeleteFunc(slices.Clone(found.Compose), detect.IsForDevelopment)
	likely := slices.DeleteFunc(slices.Clone(found.Compose), func(file string) bool { return slices.Contains(last, file) })
	for _, file := range append(likely, last...) {
		included := project.Read{Path: filepath.Join(folder, file)}
		switch {
		case slices.Contains(stack.Files, file) || slices.Contains(stack.Reads, included):
		case found.IsWhole(file) && (path.Dir(file) != path.Dir(first) || found.SharesService(file, first)):
			alternatives = append(alternatives, file) // merged, its paths would start in the folder of the first file
		default:
			additions = append(additions, file)
		}
	}
	if len(alternatives) > 0 {
		advice := "set compose in " + project.File
		fits := func(file string) bool { return found.KeepsApp(file, stack) && !forTests.MatchString(file) }
		best := func(file string) bool { return fits(file) && strings.Contains(file, "postgres") }
		i := slices.IndexFunc(alternatives, best)
		if i < 0 {
			i = slices.IndexFunc(alternatives, fits)
		}
		if i >= 0 {
			advice = fmt.Sprintf("set in %s: compose: %s", project.File, alternatives[i])
		}
		notes = append(notes, project.Note{Text: fmt.Sprintf(
			"Other Compose files are not used: %s. To use one instead, %s", FirstOf(alternatives), advice)})
	}
	if len(additions) == 0 {
		return notes
	}
	base := stack.Files // a list has to name the override file, too
	beside := func(file string) bool { return path.Dir(file) == path.Dir(additions[0]) }
	if i := slices.IndexFunc(alternatives, beside); i >= 0 && !beside(first) {
		base = alternatives[i : i+1]
	}
	return append(notes, project.Note{Text: fmt.Sprintf(
		"Other Compose files are not merged: %s. To add one, set in %s: compose: [%s, %s]",
		FirstOf(additions), project.File, strings.Join(base, ", "), additions[0])})
}

// noProfile returns the problem that no service of the first Compose file runs without one of these profiles. Its
// remedy has all steps up to a file that can be read.
func noProfile(ctx context.Context, folder string, found detect.Found, profiles []string) error {
	file := found.Compose[0]
	p := problem.New(problem.NoApplication, "each service of %s has a profile: %s", file, strings.Join(profiles, ", "))
	dotEnv := path.Join(path.Dir(file), ".env")
	if example, chosen := found.ExampleOf(path.Dir(file), "COMPOSE_PROFILES"); example != "" {
		if confined.Exists(filepath.Join(folder, dotEnv)) {
			return p.Do("Add COMPOSE_PROFILES=%s to %s, as in %s", chosen, dotEnv, example)
		}
		return p.Do("Copy %s to %s, which chooses the profiles %s", example, dotEnv, chosen)
	}
	remedy := fmt.Sprintf("Write %s with compose: %s and composeProfiles: [%s], or with some of these profiles",
		project.File, file, strings.Join(profiles, ", "))
	_, err := compose.ReadWith(ctx, folder, file, project.ComposeOptions{Profiles: profiles}, compose.Databases{})
	if next, known := errors.AsType[*problem.Problem](err); known {
		remedy += ". Also: " + next.Remedy
	}
	return p.Do("%s", remedy)
}
