package traces

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/naming"
)

// change is the time from which on a member leads its database.
type change struct {
	at     time.Time
	member string
}

// database knows which member of a database led at which time.
type database struct {
	// system is the database's name in OpenTelemetry.
	system string
	// leading and following are the names of the roles.
	leading, following string
	// leaderHosts lead to the leader, and replicaHost to the replicas.
	leaderHosts []string
	replicaHost string
	// changes are sorted by time.
	changes []change
	// noticed is how long after a change its record can be written.
	noticed time.Duration
}

func postgres(aliases []string, changes []change) database {
	return database{
		system: "postgresql", leading: naming.RolePrimary, following: naming.RoleReplica,
		leaderHosts: append([]string{naming.ServicePatroniLeader}, aliases...), replicaHost: naming.ServicePatroniReplica,
		changes: changes,
	}
}

func redis(aliases []string, changes []change) database {
	return database{
		system: "redis", leading: naming.RoleMaster, following: naming.RoleReplica,
		leaderHosts: append([]string{naming.ServiceRedisMaster}, aliases...), changes: changes, noticed: 3 * time.Second,
	}
}

// leader returns the member that led at a time, or nothing if that is unknown.
func (d database) leader(at time.Time) string {
	member := ""
	for _, c := range d.changes {
		if !c.at.After(at) {
			member = c.member
		}
	}
	return member
}

// answer returns the member that has answered a span of this database, and its role then. What is not known stays
// empty.
func (d database) answer(s Span) (member, role string) {
	at := s.End()
	if s.Error != "" { // nobody has answered: the member is the one that was asked
		at = s.Start
	}
	leader, hosts := d.leader(at), hostsOf(s)
	switch {
	case s.Member != "":
		member = s.Member
	case len(hosts) == 1 && hosts[0] == d.replicaHost && d.replicaHost != "":
		return "", d.following
	case len(hosts) == 1 && slices.Contains(d.leaderHosts, hosts[0]):
		return leader, d.leading
	case len(hosts) > 1 && isMember(hosts[0]): // our variable names all members, and asks for the leader
		return leader, d.leading
	case len(hosts) == 1 && isMember(hosts[0]):
		member = hosts[0]
	default: // another server
		return "", ""
	}
	switch {
	case leader == "":
		return member, ""
	case member == leader || member == d.leader(at.Add(d.noticed)):
		return member, d.leading
	}
	return member, d.following
}

// hostsOf returns the first labels of the host names to which a client could connect.
func hostsOf(s Span) []string {
	address := s.Attributes["server.address"]
	if address == "" {
		return nil
	}
	var hosts []string
	for host := range strings.SplitSeq(address, ",") {
		host, _, _ = strings.Cut(host, ":")
		host, _, _ = strings.Cut(host, ".")
		hosts = append(hosts, host)
	}
	return hosts
}

// isMember reports whether a host is a pod of a database, such as patroni-1.
func isMember(host string) bool {
	name, ordinal, _ := strings.Cut(host, "-")
	return (name == naming.ServicePatroni || name == naming.Redis) &&
		ordinal != "" && strings.Trim(ordinal, "0123456789") == ""
}

// systemOf returns the database of a span, or nothing.
func systemOf(s Span) string {
	if s.Kind != Client {
		return ""
	}
	return cmp.Or(s.Attributes["db.system.name"], s.Attributes["db.system"])
}
