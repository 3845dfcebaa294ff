package project

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
	"k8s.io/apimachinery/pkg/api/resource"
)

// fields returns the keys of an app in pawskind.yaml and where their values go.
func (a *App) fields() map[string]any {
	return map[string]any{
		"aliases": &a.Aliases, "kind": &a.Kind, "path": &a.Path, "dockerfile": &a.Dockerfile, "target": &a.Target,
		"buildArgs": &a.BuildArgs, "image": &a.Image, "port": &a.Port, "hostPort": &a.HostPort, "env": &a.Env,
		"entrypoint": &a.Entrypoint, "command": &a.Command, "workingDir": &a.WorkingDir, "health": &a.Health,
		"readiness": &a.Readiness, "startup": &a.Startup, "liveness": &a.Liveness, "metrics": &a.Metrics, "drill": &a.Drill,
		"secrets": &a.Secrets, "writable": &a.Writable, "once": &a.Once,
		"dependsOn": &a.DependsOn, "replicas": &a.Replicas, "cpu": &a.CPU, "memory": &a.Memory,
		"migrations": &a.Migrations, "seed": &a.Seed, "privileged": &a.Privileged,
		"healthcheck": &a.Check, "initScripts": &a.InitScripts,
	}
}

// apps reads the key apps: a mapping from names to apps.
func (l *loader) apps(file string, node *yaml.Node) {
	if node.Kind != yaml.MappingNode {
		l.addProblem("%s:%d: apps must be names with settings", file, node.Line)
		return
	}
	for i := 0; i+1 < len(node.Content); i += 2 {
		name, settings := node.Content[i], node.Content[i+1]
		app := App{Name: name.Value}
		if !appName.MatchString(app.Name) || slices.Contains(reservedNames, app.Name) {
			l.addProblem("%s:%d: an app cannot be named %s: use another name of lower-case letters, digits and dashes",
				file, name.Line, app.Name)
			continue
		}
		l.app(file, &app, settings)
		l.config.Apps = append(l.config.Apps, app)
	}
}

func (l *loader) app(file string, app *App, settings *yaml.Node) {
	if settings.Kind != yaml.MappingNode {
		if settings.Tag != "!!null" { // "backend:" alone takes everything from the folder of that name
			l.addProblem("%s:%d: app %s must be keys with values", file, settings.Line, app.Name)
			return
		}
		settings = &yaml.Node{Kind: yaml.MappingNode}
	}
	fields := app.fields()
	for i := 0; i+1 < len(settings.Content); i += 2 {
		key, value := settings.Content[i], settings.Content[i+1]
		field, known := fields[key.Value]
		if !known {
			l.addProblem("%s:%d: app %s has an unknown key %s: the keys are %s",
				file, key.Line, app.Name, key.Value, strings.Join(slices.Sorted(maps.Keys(fields)), ", "))
			continue
		}
		if number, isNumber := field.(*int); isNumber && value.Tag == "!!str" { // quoted, as usual in Compose files
			*number, _ = strconv.Atoi(value.Value)
			if *number != 0 {
				continue
			}
		}
		if err := value.Decode(field); err != nil {
			l.addProblem("%s:%d: %s of app %s has the wrong type", file, value.Line, key.Value, app.Name)
		}
	}
	if err := app.complete(l.config.Root); err != nil {
		l.addProblem("%s:%d: app %s: %s", file, settings.Line, app.Name, err)
	}
}

// complete makes the path absolute and checks the values.
func (a *App) complete(root string) error {
	if a.Kind != "" && !slices.Contains(Kinds(), a.Kind) {
		return fmt.Errorf("kind must be one of %s", strings.Join(Kinds(), ", "))
	}
	for key, port := range map[string]int{"port": a.Port, "hostPort": a.HostPort} {
		if port < 0 || port > 65535 {
			return fmt.Errorf("%s must be a number from 1 to 65535", key)
		}
	}
	for key, limit := range map[string]string{"cpu": a.CPU, "memory": a.Memory} {
		if _, err := resource.ParseQuantity(limit); limit != "" && err != nil {
			return fmt.Errorf("%s must be a quantity such as 2, 500m or 512Mi", key)
		}
	}
	if a.Startup != "" && !strings.HasPrefix(a.Startup, "/") {
		return fmt.Errorf("startup must be the path of a page, such as /courses")
	}
	for _, folder := range a.Writable {
		if !strings.HasPrefix(folder, "/") {
			return fmt.Errorf("writable must be absolute folders in the container, such as /app/logs")
		}
	}
	for i, file := range a.InitScripts {
		a.InitScripts[i] = absolute(root, file)
		if _, err := os.Stat(a.InitScripts[i]); err != nil || !strings.HasSuffix(file, ".sql") {
			return fmt.Errorf("initScripts has %s, which is no file that ends with .sql", file)
		}
	}
	if a.Path == "" {
		return nil
	}
	a.Path = absolute(root, a.Path)
	if info, err := os.Stat(a.Path); err != nil || !info.IsDir() {
		return fmt.Errorf("path is %s, which is not a folder", a.Path)
	}
	return nil
}

// Kinds returns all kinds of apps.
func Kinds() []string {
	return []string{
		KindDockerfile, KindSpringBoot, KindNextJS, KindNode, KindPython, KindGo, KindPHP, KindRuby, KindDotNet, KindImage,
	}
}

// HostPort returns the host port of an app, or 0 if it is not published.
func (c *Config) HostPort(app string) int {
	for _, a := range c.Stack.Apps {
		if a.Name == app {
			return a.HostPort
		}
	}
	return 0
}

// Merge returns the stack of the project's files with the apps that pawskind.yaml declares. A declared app
// overrides the fields that it sets, and adds its variables to those of the files.
func (s Stack) Merge(declared []App) Stack {
	s.Apps = slices.Clone(s.Apps)
	for _, app := range declared {
		i := slices.IndexFunc(s.Apps, func(a App) bool { return a.Name == app.Name })
		if app.Check != "" && (i < 0 || s.Apps[i].Container == nil) {
			s.Notes = append(s.Notes, Note{Text: fmt.Sprintf("healthcheck of %s in %s has no effect: "+
				"it is for a service of the Compose file. Use health with a URL path", app.Name, File)})
		}
		if i < 0 {
			s.Apps, s.Notes = append(s.Apps, app), withoutLeftOut(s.Notes, app.Name)
			continue
		}
		if service := s.Apps[i]; service.Container != nil && service.Kind == KindImage && app.Path == "" &&
			app.Kind != "" && app.Kind != KindImage {
			s.Notes = append(s.Notes, Note{Text: fmt.Sprintf("kind of %s in %s has no effect: "+
				"the service runs from its image, as the Compose file says", app.Name, File)})
			app.Kind = ""
		}
		if app.Dockerfile != "" || app.Kind != "" || app.Path != "" {
			s.Notes = slices.DeleteFunc(slices.Clone(s.Notes), func(n Note) bool { return n.Unbuilt == app.Name })
		}
		if app.Privileged {
			s.Notes = slices.DeleteFunc(slices.Clone(s.Notes), func(n Note) bool { return n.Privilege == app.Name })
		}
		s.Apps[i] = s.Apps[i].with(app)
	}
	return s
}

// withoutLeftOut returns the notes for a stack in which an app has the name of a service that does not run.
func withoutLeftOut(notes []Note, app string) (kept []Note) {
	for _, n := range notes {
		if n.LeftOut == app {
			n.LeftOut = ""
			if strings.HasPrefix(n.Text, app+" ") { // a note on its profile stays true
				continue
			}
		}
		kept = append(kept, n)
	}
	return kept
}

// with returns the app with all fields that the other one sets.
func (a App) with(other App) App {
	if a.Container != nil {
		own := *a.Container
		// Only then can values such as $(PGHOST) refer to the variables of a dependency.
		own.Connect = own.Connect || len(other.DependsOn) > 0 || refersToVariables(other.Env)
		a.Container = &own
		if other.Check != "" {
			own.HealthCheck = own.HealthCheck.withCommand(other.Check)
			if a.Drill != "" && !strings.Contains(other.Check, a.Drill) { // it was the page of the former one
				a.Drill = ""
			}
		}
		if other.Dockerfile != "" && other.Dockerfile != a.Dockerfile {
			a.Target = ""
		}
		if a.Kind == KindImage && other.Path != "" { // it is built now, so the image has the sources and starts by itself
			a.Entrypoint, a.Command, a.WorkingDir = nil, nil, ""
			own.Volumes = slices.DeleteFunc(slices.Clone(own.Volumes), func(v Volume) bool {
				return v.Source != "" && strings.HasPrefix(other.Path+"/", v.Source+"/")
			})
		}
	} else if other.Kind != "" && other.Kind != a.Kind || other.Dockerfile != "" && other.Dockerfile != a.Dockerfile {
		// Another image has other stages and starts in another way.
		a.Target, a.Entrypoint, a.Command, a.WorkingDir = "", nil, nil, ""
	}
	override := func(to *string, from string) {
		if from != "" {
			*to = from
		}
	}
	overrideList := func(to *[]string, from []string) {
		if len(from) > 0 {
			*to = from
		}
	}
	overrideNumber := func(to *int, from int) {
		if from != 0 {
			*to = from
		}
	}
	for to, from := range map[*string]string{
		&a.Kind: other.Kind, &a.Path: other.Path, &a.Dockerfile: other.Dockerfile, &a.Target: other.Target,
		&a.Image: other.Image, &a.Health: other.Health, &a.Readiness: other.Readiness, &a.Liveness: other.Liveness,
		&a.Startup: other.Startup, &a.Metrics: other.Metrics, &a.Drill: other.Drill, &a.CPU: other.CPU,
		&a.Memory: other.Memory, &a.Migrations: other.Migrations, &a.Seed: other.Seed,
	} {
		override(to, from)
	}
	overrideList(&a.Entrypoint, other.Entrypoint)
	overrideList(&a.Command, other.Command)
	overrideList(&a.DependsOn, other.DependsOn)
	overrideList(&a.InitScripts, other.InitScripts)
	overrideNumber(&a.Port, other.Port)
	overrideNumber(&a.HostPort, other.HostPort)
	overrideNumber(&a.Replicas, other.Replicas)
	a.Privileged = a.Privileged || other.Privileged
	a.Aliases = union(a.Aliases, other.Aliases)
	a.Secrets = union(a.Secrets, other.Secrets)
	a.Writable = union(a.Writable, other.Writable)
	a.Env = merged(a.Env, other.Env)
	a.BuildArgs = merged(a.BuildArgs, other.BuildArgs)
	return a
}

// refersToVariables reports whether a value has a reference such as $(PGHOST).
func refersToVariables(env map[string]string) bool {
	for _, value := range env {
		if strings.Contains(value, "$(") {
			return true
		}
	}
	return false
}

func union(a, b []string) []string {
	all := slices.Concat(a, b)
	slices.Sort(all)
	return slices.Compact(all)
}

func merged(a, b map[string]string) map[string]string {
	all := maps.Clone(a)
	if all == nil {
		return maps.Clone(b)
	}
	maps.Copy(all, b)
	return all
}

// Has reports whether the app's sources have a file.
func (a App) Has(file string) bool {
	_, err := os.Stat(filepath.Join(a.Path, file))
	return a.Path != "" && err == nil
}
