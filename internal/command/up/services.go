package up

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
)

// Service is an app or a database in the words of a Compose file.
type Service struct {
	Name string
	// Lines are keys with their values.
	Lines [][]string
}

func (s *Service) add(key string, values ...string) {
	if value := strings.Join(strings.Fields(strings.Join(values, ", ")), " "); value != "" {
		s.Lines = append(s.Lines, []string{key, value})
	}
}

// servicesOf describes what would run. The commands are those of the environment, which have no secrets.
func servicesOf(c *project.Config, env *v1alpha1.PawsEnvironment) (list []Service) {
	stack := c.Stack
	postgres, redis := render.PlanServers(c, env, c.ClusterData())
	for _, app := range stack.Apps {
		if i := slices.IndexFunc(env.Spec.Apps, func(s v1alpha1.AppSpec) bool { return s.Name == app.Name }); i >= 0 {
			list = append(list, serviceOf(app, env.Spec.Apps[i]))
		}
	}
	if db := stack.Postgres; db != nil {
		s := Service{Name: cmp.Or(db.Service, "postgres")}
		s.add("image", postgres.Title()+", highly available")
		s.add("from", postgres.Source())
		s.add("hosts", db.Aliases...)
		s.add("user", db.User)
		s.add("database", db.Name)
		for _, name := range slices.Sorted(maps.Keys(env.Spec.Postgres.Parameters)) {
			s.add("setting", name+" = "+env.Spec.Postgres.Parameters[name])
		}
		for _, script := range db.InitScripts {
			s.add("script", project.Relative(script))
		}
		list = append(list, s)
	}
	if db := stack.Redis; db != nil {
		s := Service{Name: cmp.Or(db.Service, "redis")}
		s.add("image", redis.Title()+", highly available")
		s.add("from", redis.Source())
		for _, module := range db.Server.Modules {
			s.add("module", module[0])
		}
		s.add("hosts", db.Aliases...)
		for _, name := range slices.Sorted(maps.Keys(db.Parameters)) {
			s.add("setting", name+" "+db.Parameters[name])
		}
		list = append(list, s)
	}
	return list
}

func serviceOf(app project.App, spec v1alpha1.AppSpec) Service {
	s, c := Service{Name: app.Name}, cmp.Or(app.Container, &project.Container{})
	switch {
	case app.Kind == project.KindImage:
		s.add("image", app.Image)
	case app.Kind != project.KindDockerfile || app.DockerfileText != "":
		s.add("build", project.Relative(app.Path)+" ("+app.Kind+")")
	default:
		s.add("build", project.Relative(filepath.Join(app.Path, cmp.Or(app.Dockerfile, "Dockerfile"))))
	}
	s.add("target", app.Target)
	s.add("built with", slices.Sorted(maps.Keys(app.Uses))...)
	s.add("build secrets", slices.Sorted(maps.Keys(app.BuildSecrets))...)
	s.add("user", c.User)
	if app.Entrypoint != nil {
		s.add("entrypoint", cmp.Or(commandLine(spec.Command), "none"))
	}
	s.add("command", commandLine(spec.Args))
	var ports []string
	for _, p := range append([]project.Port{{Port: app.Port, HostPort: app.HostPort}}, c.Ports...) {
		if p.HostPort != 0 {
			ports = append(ports, fmt.Sprintf("%d:%d%s", p.HostPort, p.Port, map[bool]string{true: "/udp"}[p.UDP]))
		}
	}
	s.add("ports", ports...)
	for _, v := range c.Volumes {
		source := cmp.Or(v.Name, map[bool]string{false: "(no name)", true: "(memory)"}[v.Memory])
		if v.Source != "" {
			source = project.Relative(v.Source)
		}
		s.add("mount", source+":"+v.Target+map[bool]string{true: ":ro"}[v.ReadOnly])
	}
	for _, m := range app.Mounts {
		s.add("mount", "(a copy):"+m.Path)
	}
	s.add("variables", slices.Sorted(maps.Keys(app.Env))...)
	s.add("depends on", app.DependsOn...)
	return s
}

// commandLine joins the words of a command. It quotes a word that a shell would split.
func commandLine(words []string) string {
	words = slices.Clone(words)
	for i, word := range words {
		switch {
		case word != "" && !strings.ContainsAny(word, " \t\n'\"\\;&|<>"):
		case strings.Contains(word, "'") && !strings.ContainsAny(word, "\"$`\\"):
			words[i] = `"` + word + `"`
		default:
			words[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(words, " ")
}
