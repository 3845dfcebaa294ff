// Package plan finds the applications of a folder, and plans a pawskind.yaml for them.
package plan

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/compose"
	"github.com/paws360/pawskind/internal/host/project/detect"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/problem"
)

// Plan is what was found, and the file for it.
type Plan struct {
	Draft project.Draft
	Stack project.Stack
	// NoApp is set if only databases and tools run.
	NoApp bool
	// ownFiles is set if the user has chosen other Compose files than Find would.
	ownFiles bool
	// postgres and redis are the servers with their versions.
	postgres, redis string
}

// Find finds the applications of a folder. add are those that run beside the services of its Compose file in any case.
func Find(ctx context.Context, folder, name string, add ...string) (Plan, error) {
	confined.Add(folder)
	existing := existingConfig(folder)
	found, err := detect.FindWith(folder, detect.Choices{Declared: existing.Apps, Add: add})
	if err != nil {
		return Plan{}, err
	}
	for _, app := range add {
		if !slices.Contains(found.Names(), app) {
			return Plan{}, problem.New(problem.Usage, "--add names %s, which is no application of the sources", app).
				Do("The sources have: %s", cmp.Or(strings.Join(found.Names(), ", "), "none"))
		}
	}
	chosen, more := "", existing.ComposeOptions
	if existing.Compose != "" {
		chosen, _ = filepath.Rel(folder, existing.Compose) // both are absolute
	}
	ownFiles := chosen != "" && (len(more.Files) > 0 || slices.Index(found.Compose, chosen) != 0)
	if chosen != "" { // the user's own choice stays
		others := slices.DeleteFunc(found.Compose, func(file string) bool { return file == chosen })
		found.Compose = append([]string{chosen}, others...)
	}
	if name == "" {
		name = project.ValidName(filepath.Base(folder))
	}
	plan := Plan{Draft: project.Draft{Root: folder, Name: name, More: more}, ownFiles: ownFiles}
	switch {
	case len(found.Compose) > 0:
		err = plan.useCompose(ctx, folder, found)
	case len(found.Services) > 0:
		plan.Stack = found.Stack()
		plan.add(found.Services)
	default:
		return plan, noApplication(folder, found.Notes)
	}
	if files, _ := confined.Glob(folder, ".devcontainer", "*compose*.y*ml"); len(files) > 0 && plan.Draft.Compose == "" {
		plan.Stack.Notes = append(plan.Stack.Notes, project.Note{File: ".devcontainer/" + filepath.Base(files[0]),
			Text: "It is not used, so the databases have pawskind's versions and logins. To use it, set compose"})
	}
	if plan.Draft.Compose == "" { // otherwise the Compose file has them
		plan.Draft.Ports = hostPorts(plan.Stack)
	}
	if err == nil {
		plan.describeServers(existing)
	}
	return plan, err
}

// existingConfig returns the settings of the folder's pawskind.yaml. They are empty if it has none that can be read.
func existingConfig(folder string) *project.Config {
	config, err := project.Load(folder, nil, nil)
	if err != nil || config.Root != folder || config.File == "" {
		return &project.Config{}
	}
	return config
}

// noApplication returns the problem that a folder has nothing to run, with the reason if it is known.
func noApplication(folder string, notes []project.Note) error {
	p := problem.New(problem.NoApplication, "found no application in %s", folder)
	if len(notes) > 0 {
		p = problem.New(problem.NoApplication, "found no application that can run in %s: %s", folder,
			strings.TrimPrefix(notes[0].File+": "+notes[0].Text, ": "))
	}
	return p.Do("Add a Dockerfile, or run init in the folder of the application. For a server on this machine, " +
		"pawskind up starts only the databases and prints their addresses")
}

// useCompose takes the apps from the Compose file. From the sources it takes only what that file leaves to the
// developer's machine.
func (p *Plan) useCompose(ctx context.Context, folder string, found detect.Found) error {
	file, stack, aside, err := p.readFirst(ctx, folder, found)
	if err != nil {
		return err
	}
	if file == "" { // it cannot be built
		p.Stack = found.Stack()
		p.Stack.Notes = append(aside, p.Stack.Notes...)
		p.add(found.Services)
		return nil
	}
	p.Draft.Compose, p.Stack = file, stack
	comparison := found.Compare(file, stack)
	p.add(comparison.Fixes)
	p.add(comparison.Missing)
	p.Stack.Notes = append(render.Notes(stack), p.Stack.Notes...)
	p.Stack.Notes = append(p.Stack.Notes, comparison.Notes...)
	if !p.ownFiles {
		p.Stack.Notes = append(p.Stack.Notes, otherFiles(folder, found, stack)...)
	}
	p.NoApp = comparison.NoApp
	var declared []project.App
	for _, app := range p.Draft.Apps {
		declared = append(declared, app.App)
	}
	p.Stack = p.Stack.Merge(declared)
	return nil
}

// readFirst reads the first of the Compose files. If its Dockerfiles do not exist and have not just moved, it is set
// aside, and the notes say why. Another file is then no better: it is for production or tests.
func (p *Plan) readFirst(ctx context.Context, folder string, found detect.Found) (
	file string, stack project.Stack, aside []project.Note, err error,
) {
	files := found.Compose
	if stack, err = p.readWhole(ctx, folder, found); err != nil {
		return "", stack, nil, err
	}
	if missing := missingDockerfiles(folder, stack); len(missing) > 0 && len(found.Compare(files[0], stack).Fixes) == 0 {
		return "", stack, []project.Note{{
			File: files[0],
			Text: "It is not used, because it builds with files that do not exist: " + strings.Join(missing, ", "),
		}}, nil
	}
	return files[0], stack, nil, nil
}

// usualProfiles are the names of profiles for development, the most likely first.
var usualProfiles = []string{"default", "dev", "development", "local", "app", "all", "full"}

// readWhole reads the first Compose file. It adds the one other file that has the services which it needs, and a
// profile if nothing would run without one.
func (p *Plan) readWhole(ctx context.Context, folder string, found detect.Found) (project.Stack, error) {
	files := found.Compose
	read := func(more project.ComposeOptions) (project.Stack, error) {
		stack, err := compose.ReadWith(ctx, folder, files[0], more, compose.Databases{})
		if err == nil {
			p.Draft.More = more
		}
		return stack, err
	}
	stack, err := read(p.Draft.More)
	if err != nil && strings.Contains(err.Error(), "undefined service") {
		for _, other := range files[1:] {
			if filepath.Dir(other) != filepath.Dir(files[0]) {
				continue
			}
			if whole, err := read(project.ComposeOptions{Files: []string{filepath.Join(folder, other)}}); err == nil {
				whole.Notes = append(whole.Notes, project.Note{File: other, Text: "It is used, too: " + files[0] +
					" needs services that it has. If another file is meant, change compose in " + project.File})
				return whole, nil
			}
		}
	}
	if err != nil || len(stack.Apps) > 0 || stack.Postgres != nil || stack.Redis != nil || len(stack.Profiles) == 0 {
		return stack, err
	}
	candidates := usualProfiles
	if len(stack.Profiles) == 1 {
		candidates = stack.Profiles
	}
	for _, name := range candidates {
		if slices.Contains(stack.Profiles, name) {
			return read(project.ComposeOptions{Files: p.Draft.More.Files, Profiles: []string{name}})
		}
	}
	return stack, noProfile(ctx, folder, found, stack.Profiles)
}

// missingDockerfiles returns the Dockerfiles that a Compose file names, if none of them exists.
func missingDockerfiles(folder string, stack project.Stack) []string {
	var missing []string
	for _, app := range stack.Apps {
		if app.Kind != project.KindDockerfile || app.DockerfileText != "" {
			continue
		}
		file := filepath.Join(app.Path, app.Dockerfile)
		if _, err := os.Stat(file); err == nil {
			return nil
		}
		if name, err := filepath.Rel(folder, file); err == nil && !strings.HasPrefix(name, "..") {
			file = name
		}
		if !slices.Contains(missing, file) {
			missing = append(missing, file)
		}
	}
	return missing
}

// add puts services into the new file.
func (p *Plan) add(services []detect.Service) {
	for _, s := range services {
		p.Draft.Apps = append(p.Draft.Apps, project.DraftApp{App: s.App, Reasons: s.Origins})
	}
}

// hostPorts returns the ports of the databases on the host: those of the Compose file, or the usual ones.
func hostPorts(stack project.Stack) project.Ports {
	port := func(d *project.Database, usual int) int {
		if d == nil {
			return 0
		}
		if d.Port != 0 {
			return d.Port
		}
		return usual
	}
	return project.Ports{Postgres: port(stack.Postgres, 5432), Redis: port(stack.Redis, 6379)}
}

// RouteRows returns a row of a table for each port of a route: its name, its kind, its target and its ports.
func RouteRows(stack project.Stack) (rows [][]string) {
	for _, route := range stack.Routes {
		for _, p := range route.Ports {
			port := fmt.Sprintf("port %d", p.Port)
			if p.HostPort != 0 {
				port += fmt.Sprintf(" on localhost:%d", p.HostPort)
			}
			rows = append(rows, []string{route.Service, "route", string(p.To), port})
		}
	}
	return rows
}

// FirstOf joins the first names and counts the others.
func FirstOf(names []string) string {
	const most = 3
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}
