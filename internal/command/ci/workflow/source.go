package workflow

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/command/ci/schema"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/problem"
)

// Source is a parsed workflow file.
type Source struct {
	// File is the path relative to the repository's root.
	File string
	// Name is that of the workflow, or the path if it has none.
	Name string
	root *yaml.Node
	// unknown has the problems of jobs with keys that the schema does not have, by the ids of the jobs.
	unknown map[string]string
	// problems are the reasons for which GitHub refuses the file.
	problems problem.List
}

// load reads a workflow file of the repository.
func load(repo, file string) (*Source, error) {
	content, err := confined.ReadFile(filepath.Join(repo, filepath.FromSlash(file)))
	if err != nil {
		return nil, problem.New(problem.WorkflowInvalid, "cannot read %s", file).Because(err)
	}
	s := &Source{File: file, unknown: map[string]string{}}
	if s.root, err = ParseYAML(content); err != nil {
		line := 1
		if found := lineInError.FindStringSubmatch(err.Error()); found != nil {
			line, _ = strconv.Atoi(found[1])
		}
		return nil, s.invalid(line, "%s", err)
	}
	if s.root == nil || s.root.Kind != yaml.MappingNode {
		return nil, s.invalid(1, "it is not a workflow: a mapping with on and jobs is expected")
	}
	s.Name = cmp.Or(value(s.root, "name"), file)
	for _, p := range slices.DeleteFunc(schema.Workflow(s.root), s.isNew) {
		s.fail(p.Line, "%s", p.Text)
	}
	if len(s.problems) == 0 {
		s.check()
	}
	switch len(s.problems) {
	case 0:
		return s, nil
	case 1:
		return nil, s.problems[0]
	}
	return nil, s.problems
}

var lineInError = regexp.MustCompile(`\bline (\d+)`)

// isNew records the problem if it is an unknown key of a job. GitHub refuses the workflow, or knows the key, and the
// schema is too old. The job does not run, the others do.
func (s *Source) isNew(p schema.Problem) bool {
	id := ""
	for name := range pairs(child(s.root, "jobs")) {
		if s.line(name) <= p.Line {
			id = name
		}
	}
	if !p.Unknown || id == "" {
		return false
	}
	const why = "%s:%d: %s; GitHub refuses it, or it is newer than this program"
	s.unknown[id] = cmp.Or(s.unknown[id], fmt.Sprintf(why, s.File, p.Line, p.Text))
	return true
}

// invalid returns the error for a line of the file.
func (s *Source) invalid(line int, format string, args ...any) *problem.Problem {
	p := problem.New(problem.WorkflowInvalid, format, args...)
	p.What = s.File + ":" + strconv.Itoa(line) + ": " + p.What
	return p
}

func (s *Source) fail(line int, format string, args ...any) {
	s.problems = append(s.problems, s.invalid(line, format, args...))
}

// node returns the YAML of a job.
func (s *Source) node(id string) *yaml.Node { return child(s.root, "jobs", id) }

// line returns the line on which a job begins.
func (s *Source) line(id string) int { return keyLine(child(s.root, "jobs"), id) }
