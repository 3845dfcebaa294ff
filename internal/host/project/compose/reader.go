package compose

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/host/project"
)

// reader translates the services of one project.
type reader struct {
	budget *budget.Budget
	// root is the absolute path of the project's folder, and real the same without links.
	root, real string
	project    *types.Project
	lines      lines
	settings   *project.Config
	// apps are the names that services have as apps.
	apps map[string]string
	// roles are the services that a database of the environment replaces: postgres, redis or etcd.
	roles map[string]string
	// members are the services that are a part of any database, in the order of the files.
	members []*member
	// clusters are those that the environment replaces. replaced has their servers and Sentinels by kind, the first
	// leader first, and proxies are the replaced services before them.
	clusters []cluster
	replaced map[string][]*member
	proxies  []*member
	notes    []project.Note
	// renamed are the fixed addresses that variables of apps name.
	renamed map[string]bool
	// buildReads are the files of the secrets of builds.
	buildReads []project.Read
}

// newReader returns a reader. databases decide how its databases run.
func newReader(b *budget.Budget, loaded *Project, databases Databases) *reader {
	r := &reader{
		budget: b, root: loaded.root, real: loaded.root, project: loaded.Project, lines: loaded.lines,
		apps: map[string]string{}, roles: map[string]string{}, replaced: map[string][]*member{},
		renamed: map[string]bool{}, settings: cmp.Or(databases.Settings, project.At(loaded.root)),
	}
	if real, err := filepath.EvalSymlinks(r.root); err == nil {
		r.real = real
	}
	for name, s := range loaded.Services {
		loaded.Services[name] = provided(s)
	}
	r.nameApps()
	r.assignRoles(databases)
	return r
}

// nameApps gives each service a name that an app can have.
func (r *reader) nameApps() {
	taken := map[string]bool{}
	for _, service := range r.names() {
		base := project.ValidName(service)
		name := base
		for n := 2; taken[name]; n++ {
			name = fmt.Sprintf("%s-%d", base, n)
		}
		taken[name], r.apps[service] = true, name
	}
}

// stack translates all services, in the order of the files.
func (r *reader) stack() project.Stack {
	var s project.Stack
	r.assignHostPorts(r.names())
	for _, v := range r.lines.unset(r.project.Environment, r.project.DisabledServiceNames()) {
		r.note(v.place, "%s has no value. Set it in %s or in the shell", v.name,
			r.relative(filepath.Join(r.project.WorkingDir, ".env")))
	}
	s.Profiles = r.noteProfiles()
	for _, name := range slices.Sorted(maps.Keys(r.project.Jobs)) {
		r.note(place{file: r.lines.files[0].name}, "The job %s does not run: jobs are not supported", name)
	}
	for _, name := range r.names() {
		if r.roles[name] == "" {
			if app, ok := r.app(r.project.Services[name]); ok {
				s.Apps = append(s.Apps, app)
			}
		}
	}
	s.Postgres, s.Redis, s.Etcd = r.postgres(), r.redis(), r.etcd()
	r.routeByLabels(s.Apps)
	r.noteOwnPorts(s.Apps)
	r.addRoutes(&s)
	r.noteRoutes(s)
	r.connect(&s)
	r.noteRemainder()
	r.noteUnusedKeys(s.Apps)
	r.noteNetworks()
	s.Notes = sorted(r.notes, r.rank)
	for _, f := range r.lines.files {
		s.Files = append(s.Files, f.name)
	}
	return s
}

// sorted returns the notes in the order of the files, each once.
func sorted(notes []project.Note, rank func(file string) int) []project.Note {
	slices.SortStableFunc(notes, func(a, b project.Note) int {
		return cmp.Or(cmp.Compare(rank(a.File), rank(b.File)), cmp.Compare(a.Line, b.Line))
	})
	return slices.Compact(notes)
}

// rank returns the position of a file among the Compose files.
func (r *reader) rank(file string) int {
	return slices.IndexFunc(r.lines.files, func(d document) bool { return d.name == file })
}

// names returns the active services in the order of the files.
func (r *reader) names() []string {
	names := r.project.ServiceNames()
	slices.SortStableFunc(names, func(a, b string) int {
		x, y := r.lines.service(a), r.lines.service(b)
		return cmp.Or(cmp.Compare(r.rank(x.file), r.rank(y.file)), cmp.Compare(x.line, y.line))
	})
	return names
}

// member returns what a service is in a database, or nil for an app.
func (r *reader) member(service string) *member {
	if i := slices.IndexFunc(r.members, func(m *member) bool { return m.Name == service }); i >= 0 {
		return r.members[i]
	}
	return nil
}

// servers returns the services that this database replaces, in the order of the files.
func (r *reader) servers(role string) []types.ServiceConfig {
	var list []types.ServiceConfig
	for _, name := range r.names() {
		if r.roles[name] == role {
			list = append(list, r.project.Services[name])
		}
	}
	return list
}

// note adds a note. It must not contain the value of a variable.
func (r *reader) note(at place, format string, args ...any) {
	r.notes = append(r.notes, project.Note{File: at.file, Line: at.line, Text: fmt.Sprintf(format, args...)})
}

// leaveOut notes that a service does not run, with the key that is the reason.
func (r *reader) leaveOut(service, key, reason string) {
	at := r.lines.find(service, key, "")
	r.notes = append(r.notes, project.Note{
		File: at.file, Line: at.line, LeftOut: service, Text: fmt.Sprintf("%s does not run: %s", service, reason),
	})
}
