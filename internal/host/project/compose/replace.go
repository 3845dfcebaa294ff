package compose

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/project"
)

// Databases decide how the databases of a Compose file run.
type Databases struct {
	// Choices are those of project.Config.Databases, by the name of the service.
	Choices map[string]string
	// Joined is the name of the Compose project if its apps stay there. Then only databases are read.
	Joined string
	// Stored returns where a service has its data. It is nil if there is no data.
	Stored func(service string) Place
	// Settings are those of pawskind.yaml, or nil for the defaults. Notes and free host ports depend on them.
	Settings *project.Config
}

// Place is where the data of a database is.
type Place int

// Places of data.
const (
	Nowhere Place = iota
	InCluster
	InOwnVolume
)

func (d Databases) stored(service string) Place {
	if d.Stored == nil {
		return Nowhere
	}
	return d.Stored(service)
}

// choice returns what pawskind.yaml says of a cluster, or "". A replica or a Sentinel with its own image does not
// decide for the others.
func (d Databases) choice(c cluster) (choice string) {
	for _, m := range c {
		if own := d.Choices[m.Name]; own == highlyAvailable || m.part == leader && choice == "" {
			choice = own
		}
	}
	return choice
}

// rank puts the clusters first that must be a part of the environment's cluster, and then those made by hand.
func (d Databases) rank(c cluster) int {
	switch {
	case d.choice(c) == highlyAvailable:
		return 0
	case d.stored(c[0].Name) == InCluster:
		return 1
	case d.stored(c[0].Name) == InOwnVolume:
		return 4
	case c.handMade():
		return 2
	}
	return 3
}

// Choices for a database under databases in pawskind.yaml.
const (
	// ownImage runs the database as its Compose file says.
	ownImage = "image"
	// highlyAvailable makes it a part of the environment's cluster.
	highlyAvailable = "ha"
)

// assignRoles decides which services the environment's highly available databases replace: the first PostgreSQL and the
// first Redis that they can stand in for, each with all its members, its store and its proxies. All others keep their
// image. Each stays where its data is.
func (r *reader) assignRoles(databases Databases) {
	for _, name := range r.names() {
		s := r.project.Services[name]
		if m := r.classify(s); m != nil {
			r.members = append(r.members, m)
		} else if product := lookalikes[imageName(BaseImage(s))]; product != "" && databases.Choices[name] != ownImage {
			r.note(r.lines.service(name), "%s runs from its own image, not highly available: it is %s, not Redis or Valkey",
				name, product)
		} else if role(s) == "" && roleOfSettings(s) == postgres && databases.Choices[name] != ownImage {
			r.note(r.lines.find(s.Name, "command", ""),
				"%s runs from its own image, not highly available: it has a command of its own", name)
		}
	}
	clusters := findClusters(r.members)
	slices.SortStableFunc(clusters, func(a, b cluster) int {
		return cmp.Or(databases.rank(a)-databases.rank(b), r.ownUsers(b)-r.ownUsers(a))
	})
	for _, c := range clusters {
		if !r.replaces(c, databases) {
			continue
		}
		r.clusters = append(r.clusters, c)
		for _, m := range c {
			if databases.Choices[m.Name] != ownImage {
				r.roles[m.Name], r.replaced[m.kind] = m.kind, append(r.replaced[m.kind], m)
			}
		}
	}
	for _, m := range r.members {
		switch choice := databases.Choices[m.Name]; {
		case choice == ownImage:
		case m.part == store && (choice == highlyAvailable || r.servesOnlyPatroni(m.kind)):
			r.roles[m.Name] = etcd
		case m.part == proxy && r.replacesProxy(m):
			r.roles[m.Name], r.proxies = r.portsOf(m)[0].To.Database(), append(r.proxies, m)
		}
	}
}

// ownUsers counts the services that the project builds and that use a cluster. Other servers belong to tools or caches.
func (r *reader) ownUsers(c cluster) (count int) {
	for _, name := range r.names() {
		s := r.project.Services[name]
		if s.Build == nil && r.builderOf(s) == nil || r.member(name) != nil {
			continue
		}
		settings := strings.Join(slices.Collect(maps.Values(r.environment(s))), "\n")
		if slices.ContainsFunc(c, func(m *member) bool {
			_, waits := s.DependsOn[m.Name]
			return waits || mentions(settings, m.ServiceConfig)
		}) {
			count++
		}
	}
	return count
}

// replaces reports whether the environment's database takes the place of a cluster, and notes why it does not.
func (r *reader) replaces(c cluster, databases Databases) bool {
	name, first := c[0].Name, r.replaced[c[0].kind]
	at, reason := r.lines.service(name), r.clusterReason(c)
	subject := name + " runs from its own image"
	if len(c) > 1 {
		subject = name + " and the other members of its cluster run from their own images"
	}
	switch choice := databases.choice(c); {
	case choice == highlyAvailable && reason != "":
		r.note(at, "%s is highly available, as %s says, but %s. To run it as the Compose file says: "+
			"databases: {%[1]s: image}", name, project.File, reason)
		return true
	case choice != "":
		return choice == highlyAvailable
	case isProvided(c[0].ServiceConfig):
		return true
	case databases.stored(name) == InCluster:
		if reason != "" {
			r.note(at, "%s stays highly available, because its data is there, but %s. "+
				"To run its own image, without that data: databases: {%s: image}", name, reason, name)
		}
		return true
	case reason != "":
		r.note(at, "%s, not highly available: %s", subject, reason)
	case len(first) > 0:
		price := ""
		if databases.stored(first[0].Name) != Nowhere || databases.stored(name) != Nowhere {
			price = ", but not their data"
		}
		r.note(at, "%s: %s is the highly available one. To swap them%s: databases: {%s: ha, %[2]s: image}",
			subject, first[0].Name, price, name)
	case databases.stored(name) == InOwnVolume:
		r.note(at, "%s, because its data is there. To make it highly available, without that data: databases: {%s: ha}",
			subject, name)
	default:
		if !c.handMade() && !knownImage(c[0].base) {
			r.note(at, "%s is highly available with its own image, but without its entrypoint. If that sets up users or data: "+
				"databases: {%[1]s: image}. If not: databases: {%[1]s: ha}", name)
		}
		return true
	}
	return false
}

// servesOnlyPatroni reports whether the stores of a kind belong to a Patroni that is replaced, and to nothing else.
// Other clients use neither TLS nor a login, which the environment's etcd requires.
func (r *reader) servesOnlyPatroni(kind string) bool {
	used, apps := false, r.settingsOfApps()
	for _, m := range r.members {
		switch {
		case m.part == store && m.kind == kind && mentions(apps, m.ServiceConfig):
			return false
		case m.patroni == nil:
		case r.roles[m.Name] == "":
			return false
		default:
			used = used || kind == etcd || strings.Contains(strings.ToLower(m.all()+m.dockerfile), kind)
		}
	}
	return used
}

// replacesProxy reports whether a proxy leads only to replaced members, and to a cluster made by hand. A proxy before a
// single server is an app like any other.
func (r *reader) replacesProxy(m *member) bool {
	var servers []*member
	others := false
	for _, l := range m.listeners(r.members) {
		more, _, complete := r.behind(l, 0) // beside members, an unknown server is one that does not run
		servers, others = append(servers, more...), others || !complete && len(more) == 0
	}
	if !slices.ContainsFunc(r.clusters, func(c cluster) bool { return c.handMade() && c.hasAny(servers) }) {
		return false
	}
	switch {
	case others || slices.ContainsFunc(servers, func(s *member) bool { return r.roles[s.Name] == "" }):
		r.note(r.lines.service(m.Name), "%s runs from its own image: it also leads to other services", m.Name)
	case m.renamesDatabases():
		r.note(r.lines.service(m.Name), "%s runs from its own image: it gives databases other names", m.Name)
	default:
		return true
	}
	return false
}

// clusterReason returns why the environment's database cannot stand in for a cluster, or "".
func (r *reader) clusterReason(c cluster) string {
	if names := c.masterNames(); len(names) > 1 {
		return "its Sentinels watch several masters: " + strings.Join(names, ", ")
	}
	for _, m := range c {
		if reason := r.ownReason(m, c.handMade()); reason != "" && m.part != sentinel {
			return reason
		}
	}
	for _, m := range r.members {
		switch {
		case m.part != proxy || c[0].patroni == nil:
		case m.kind == "haproxy" && len(m.listeners(r.members)) == 0 && c.awaitedBy(m):
			return "the configuration of its proxy " + m.Name + " cannot be read"
		case r.needsPatroni(m, c):
			return m.Name + " needs its REST API, and also leads to other services"
		}
	}
	return ""
}

// needsPatroni reports whether a proxy has to run, and checks the members of a cluster at Patroni's REST API.
func (r *reader) needsPatroni(m *member, c cluster) bool {
	checks, others := false, false
	for _, l := range m.listeners(r.members) {
		servers, _, complete := r.behind(l, 0)
		checks = checks || apiCheck.MatchString(l.check) && c.hasAny(servers)
		others = others || !complete && len(servers) == 0 ||
			slices.ContainsFunc(servers, func(s *member) bool { return s.kind == postgres && !slices.Contains(c, s) })
	}
	return checks && others
}
