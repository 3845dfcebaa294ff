package compose

import (
	"maps"
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/project"
)

// rawHosts returns all names by which other services reach this one.
func rawHosts(s types.ServiceConfig) []string {
	names := []string{s.Name, s.ContainerName, s.Hostname}
	for _, network := range slices.Sorted(maps.Keys(s.Networks)) {
		if config := s.Networks[network]; config != nil {
			names = append(names, config.Aliases...)
		}
	}
	var unique []string
	for _, name := range names {
		if name != "" && !slices.Contains(unique, name) {
			unique = append(unique, name)
		}
	}
	return unique
}

// addresses returns the fixed addresses of a service.
func addresses(s types.ServiceConfig) []string {
	var list []string
	for _, network := range s.Networks {
		if network != nil && network.Ipv4Address != "" {
			list = append(list, network.Ipv4Address)
		}
	}
	return list
}

// validHost matches names that the environment can resolve. Those with an underscore lead to a Service with dashes.
var validHost = regexp.MustCompile(`^[a-z0-9]([-_a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$`)

// hosts returns the names of a service in lower case, as they are looked up. The first one is that of the service.
func (r *reader) hosts(s types.ServiceConfig) []string {
	var names []string
	for _, name := range slices.Concat(rawHosts(s), r.linked(s.Name)) {
		name = strings.ToLower(name)
		if !validHost.MatchString(name) || len(name) > 63 {
			r.note(r.lines.service(s.Name), "%s cannot be reached as %s", s.Name, name)
			continue
		}
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// linked returns the names that links of other services give to this one.
func (r *reader) linked(service string) []string {
	var names []string
	for _, other := range r.names() {
		for _, link := range r.project.Services[other].Links {
			if name, alias, found := strings.Cut(link, ":"); found && name == service {
				names = append(names, alias)
			}
		}
	}
	return names
}

// maxAliases is how many host names a component of the environment can have.
const maxAliases = 16

// limitAliases shortens the host names of a database if there are too many. Those that apps use come first.
func limitAliases(aliases []string, apps []project.App) []string {
	if len(aliases) <= maxAliases {
		return aliases
	}
	unused := func(name string) int {
		if slices.ContainsFunc(apps, func(a project.App) bool { return uses(&a, []string{name}) }) {
			return 0
		}
		return 1
	}
	sorted := slices.Clone(aliases)
	slices.SortStableFunc(sorted, func(a, b string) int { return unused(a) - unused(b) })
	return sorted[:maxAliases]
}

// connect adapts the apps to the databases and addresses of the environment.
func (r *reader) connect(s *project.Stack) {
	databases := map[string]*project.Database{postgres: s.Postgres, redis: s.Redis}
	for _, service := range r.names() {
		for _, address := range addresses(r.project.Services[service]) {
			r.rename(s.Apps, address, strings.ToLower(service))
		}
	}
	for _, d := range databases {
		if d != nil {
			d.Aliases = limitAliases(d.Aliases, s.Apps)
		}
	}
	for i := range s.Apps {
		app := &s.Apps[i]
		ownDatabase := r.isServer(r.serviceOf(app.Name)) // it only shares an env_file
		for _, role := range []string{postgres, redis} {
			if !ownDatabase && databases[role] != nil && !slices.Contains(app.DependsOn, role) &&
				uses(app, s.HostsOf(role)) {
				app.DependsOn = append(app.DependsOn, role)
			}
		}
		slices.Sort(app.DependsOn)
		known := func(name string) bool {
			return databases[name] != nil || slices.ContainsFunc(s.Apps, func(a project.App) bool { return a.Name == name })
		}
		app.DependsOn = slices.DeleteFunc(app.DependsOn, func(name string) bool { return !known(name) })
		app.Container.Started = slices.DeleteFunc(app.Container.Started, func(name string) bool { return !known(name) })
	}
}

// isServer reports whether a service is a database itself.
func (r *reader) isServer(service string) bool {
	m := r.member(service)
	return m != nil && m.part != proxy
}

// rename replaces a fixed address, which no service has in the environment, by a host name. It changes the variables
// and commands of all apps.
func (r *reader) rename(apps []project.App, old, name string) {
	var changed []string
	var first place
	for _, app := range apps {
		for _, key := range sortedKeys(app.Env) {
			value := replaceHost(app.Env[key], old, name)
			if value == app.Env[key] {
				continue
			}
			app.Env[key] = value
			if len(changed) == 0 {
				first = r.lines.find(r.serviceOf(app.Name), "environment", key)
			}
			if !slices.Contains(changed, key) {
				changed = append(changed, key)
			}
		}
		for _, words := range [][]string{app.Entrypoint, app.Command} {
			for i, word := range words {
				words[i] = replaceHost(word, old, name)
			}
		}
	}
	if len(changed) > 0 {
		r.renamed[old] = true
		r.note(first, "%s has no fixed address in the environment. %s has its name %s instead",
			name, strings.Join(changed, ", "), name)
	}
}

// serviceOf returns the service of an app.
func (r *reader) serviceOf(app string) string {
	for service, name := range r.apps {
		if name == app {
			return service
		}
	}
	return app
}

// uses reports whether a variable of the app names one of the hosts.
func uses(app *project.App, hosts []string) bool {
	for key, value := range app.Env {
		for _, host := range hosts {
			if (value != host || namesHost(key)) && replaceHost(value, host, "") != value {
				return true
			}
		}
	}
	return false
}

var notHost = regexp.MustCompile(`(?i)((^|_)(db|name|user|pass)|database|username|password|schema|dbname)$`)

// namesHost reports whether a variable whose value is a single word can name a host. DB_NAME and POSTGRES_USER do not.
func namesHost(key string) bool { return !notHost.MatchString(key) }

// replaceHost replaces a host name as a whole word where a value names a host. A user, a password, a path or a database
// of the same name stays.
func replaceHost(value, old, name string) string {
	var b strings.Builder
	rest := value
	for {
		i := strings.Index(rest, old)
		if i < 0 {
			b.WriteString(rest)
			return b.String()
		}
		before, after := value[:len(value)-len(rest)+i], rest[i+len(old):]
		b.WriteString(rest[:i])
		if beginsHost.MatchString(before) && endsHost.MatchString(after) && !inUserInfo(before, after) {
			b.WriteString(name)
		} else {
			b.WriteString(old)
		}
		rest = after
	}
}

var (
	beginsHost = regexp.MustCompile(`(?i)(^|//|[@,;\s"'(\[]|(host|server|addr|address)\s*=\s*)$`)
	endsHost   = regexp.MustCompile(`^($|[^A-Za-z0-9_.-])`)
)

// inUserInfo reports whether a word of a URL is its user: an @ follows before the path.
func inUserInfo(before, after string) bool {
	if !strings.HasSuffix(before, "//") {
		return false
	}
	end := strings.IndexAny(after, "/? ,")
	if end < 0 {
		end = len(after)
	}
	return strings.Contains(after[:end], "@")
}

func sortedKeys[V any](values map[string]V) []string { return slices.Sorted(maps.Keys(values)) }

var throughHost = regexp.MustCompile(`host\.docker\.internal:(\d+)`)

// noteOwnPorts notes the variables that lead to a service by the port that it publishes on this machine.
func (r *reader) noteOwnPorts(apps []project.App) {
	if bind, err := netip.ParseAddr(r.settings.Bind); err == nil && !bind.IsLoopback() {
		return
	}
	merged := project.Stack{Apps: apps}.Merge(r.settings.Apps) // pawskind.yaml can replace a variable
	for _, app := range merged.Apps {
		for _, key := range sortedKeys(app.Env) {
			match := throughHost.FindStringSubmatch(app.Env[key])
			for _, name := range r.names() {
				for _, p := range r.project.Services[name].Ports {
					if match != nil && p.Published == match[1] {
						r.note(r.lines.find(r.serviceOf(app.Name), "environment", key), "%s of %s leads to port %s of this "+
							"machine, which only 127.0.0.1 has. Use %s:%d, or set bind", key, app.Name, match[1], name, p.Target)
					}
				}
			}
		}
	}
}
