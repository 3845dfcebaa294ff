package compose

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
)

// Provider is the type of provider services that pawskind runs.
const Provider = "pawskind"

// OverrideHeader begins the Compose file that replaces databases by provider services.
const OverrideHeader = "# Written by 'pawskind up --databases-only'."

// isOverride reports whether a Compose file is that one. The databases are described in the others.
func isOverride(file string) bool {
	content, err := confined.ReadFile(file)
	return err == nil && strings.HasPrefix(string(content), OverrideHeader)
}

// DefaultPostgres is the version of provider services that name none.
const DefaultPostgres = "17"

// Options of provider services.
const (
	OptionType     = "type"
	OptionVersion  = "version"
	OptionUser     = "user"
	OptionPassword = "password"
	OptionDatabase = "database"
)

// provided returns a provider service as the service that Docker Compose would run in its place. Others it returns as
// they are.
func provided(s types.ServiceConfig) types.ServiceConfig {
	if !isProvided(s) {
		return s
	}
	option := func(name string) string { return strings.Join(s.Provider.Options[name], "") }
	s.Image, s.Environment = cmp.Or(option(OptionType), postgres), types.MappingWithEquals{}
	if s.Image == postgres {
		s.Image += ":" + cmp.Or(option(OptionVersion), DefaultPostgres)
	}
	for variable, name := range map[string]string{
		"POSTGRES_USER": OptionUser, "POSTGRES_PASSWORD": OptionPassword, "POSTGRES_DB": OptionDatabase,
	} {
		if value := option(name); value != "" {
			s.Environment[variable] = &value
		}
	}
	if password := option(OptionPassword); s.Image == redis && password != "" {
		s.Command = types.ShellCommand{"redis-server", "--" + requirePass, password}
	}
	return s
}

func isProvided(s types.ServiceConfig) bool {
	return s.Provider != nil && filepath.Base(s.Provider.Type) == Provider
}

// joined returns only the databases, for apps that stay in Docker Compose.
func (r *reader) joined() project.Stack {
	r.assignHostPorts(slices.DeleteFunc(r.names(), func(name string) bool { return r.roles[name] == "" }))
	s := project.Stack{Postgres: r.postgres(), Redis: r.redis(), Networks: r.networks(), Staying: map[string][]int{}}
	r.addRoutes(&s)
	r.noteJoinedRoutes(s)
	r.noteRemainder()
	r.noteUnknownProfiles()
	for _, d := range []*project.Database{s.Postgres, s.Redis} {
		if d != nil {
			d.Aliases = limitAliases(d.Aliases, nil)
		}
	}
	for _, name := range r.names() {
		switch service := r.project.Services[name]; {
		case r.roles[name] == "":
			s.Staying[name] = published(service)
		case !isProvided(service):
			s.Replaced = append(s.Replaced, name)
		}
	}
	s.Notes = sorted(r.notes, r.rank)
	for _, f := range r.lines.files {
		s.Files = append(s.Files, f.name)
	}
	return s
}

// noteJoinedRoutes names the routes that services in Docker Compose cannot use as before. There, all names of the
// databases have one address, and the names of the members have none.
func (r *reader) noteJoinedRoutes(s project.Stack) {
	for _, route := range s.Routes {
		at := r.lines.service(route.Service)
		for _, p := range route.Ports {
			switch {
			case len(route.Aliases) == 0:
			case p.To == project.ToSentinels:
				r.note(at, "Services in Docker Compose cannot use the Sentinel %s, only the master %s. To run all "+
					"services here: pawskind up --databases-only=false", route.Aliases[0], s.Redis.Service)
			case p.To != targets[p.To.Database()][leader]:
				r.note(at, "For services in Docker Compose, %s:%d leads to the leader, not to the replicas",
					route.Aliases[0], p.Port)
			}
		}
	}
}

// published returns the ports of this machine that a service has.
func published(s types.ServiceConfig) (ports []int) {
	for _, p := range s.Ports {
		if port, err := strconv.Atoi(p.Published); err == nil {
			ports = append(ports, port)
		}
	}
	return ports
}

// OwnVariables returns the variables with a prefix that services set which depend on this one.
func (p *Project) OwnVariables(service, prefix string) (names []string) {
	for _, s := range p.Services {
		if _, depends := s.DependsOn[service]; depends {
			for name := range s.Environment {
				if rest, found := strings.CutPrefix(name, prefix); found {
					names = append(names, rest)
				}
			}
		}
	}
	return names
}

// networks returns those in which other services look for the databases.
func (r *reader) networks() []project.Network {
	keys := map[string]bool{}
	for _, s := range slices.Concat(r.servers(postgres), r.servers(redis)) {
		users := []types.ServiceConfig{s}
		if len(s.Networks) == 0 { // a provider service
			all := slices.Collect(maps.Values(r.project.Services))
			users = slices.DeleteFunc(slices.Clone(all), func(other types.ServiceConfig) bool {
				_, depends := other.DependsOn[s.Name]
				return !depends
			})
			if len(users) == 0 { // they can use it nevertheless
				users = all
			}
		}
		for _, user := range users {
			for key := range user.Networks {
				keys[key] = true
			}
		}
	}
	var list []project.Network
	for _, key := range slices.Sorted(maps.Keys(keys)) {
		n := r.project.Networks[key]
		list = append(list, project.Network{Key: key, Name: n.Name, External: bool(n.External), Plain: isPlain(n)})
	}
	return list
}

// isPlain reports whether a network has the settings that every new one has.
func isPlain(n types.NetworkConfig) bool {
	return (n.Driver == "" || n.Driver == "bridge") && !n.Internal && n.EnableIPv6 == nil &&
		len(n.DriverOpts)+len(n.Ipam.Config)+len(n.Labels) == 0
}
