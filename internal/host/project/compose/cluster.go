package compose

import (
	"cmp"
	"regexp"
	"slices"
)

// cluster is a database of the Compose file: a server with its further members, replicas and Sentinels. They are
// replaced together or not at all. The first one is a leader, and stands for all.
type cluster []*member

// handMade reports whether the cluster is more than a single server.
func (c cluster) handMade() bool { return len(c) > 1 || c[0].elects() }

func (c cluster) hasAny(members []*member) bool {
	return slices.ContainsFunc(members, func(m *member) bool { return slices.Contains(c, m) })
}

// awaitedBy reports whether a service depends on a member.
func (c cluster) awaitedBy(other *member) bool {
	return slices.ContainsFunc(c, func(m *member) bool { _, waits := other.DependsOn[m.Name]; return waits })
}

// findClusters groups the servers and Sentinels, in the order of the files.
func findClusters(members []*member) []cluster {
	var all []cluster
	for _, m := range members {
		if m.part != leader {
			continue
		}
		if i := slices.IndexFunc(all, func(c cluster) bool { return arePeers(c[0], m) }); i >= 0 {
			all[i] = append(all[i], m)
			if all[i][0].scope() == "" && m.scope() != "" { // such as a service that only builds the image
				all[i] = slices.Concat(cluster{m}, all[i][:len(all[i])-1])
			}
			continue
		}
		all = append(all, cluster{m})
	}
	for _, p := range []part{replica, sentinel} {
		for _, m := range members {
			if m.part == p {
				all = join(all, m)
			}
		}
	}
	return all
}

// arePeers reports whether two servers elect one leader.
func arePeers(a, b *member) bool {
	return a.elects() && b.elects() && (a.scope() == b.scope() || a.scope() == "" || b.scope() == "")
}

// join adds a replica or a Sentinel to the cluster that it follows. A Sentinel of several clusters makes them one.
func join(all []cluster, m *member) []cluster {
	followed := followedBy(all, m)
	if len(followed) == 0 {
		if m.part == sentinel { // of a Redis elsewhere
			return all
		}
		m.part = leader
		return append(all, cluster{m})
	}
	first := followed[0]
	for _, i := range slices.Backward(followed[1:]) {
		all[first] = append(all[first], all[i]...)
		all = slices.Delete(all, i, i+1)
	}
	all[first] = append(all[first], m)
	return all
}

// upstream matches the host that a replica or a Sentinel follows.
var upstream = regexp.MustCompile(`(?i)(?:\b(?:replicaof|slaveof|monitor\s+\S+)\s+|\s-h\s*|host[= ]|REPLICATE_FROM=)` +
	`["']?([\w.-]+)`)

// followedBy returns the indexes of the clusters that a replica or a Sentinel follows: those that it names, else the
// first one that it waits for, else the first one of its kind.
func followedBy(all []cluster, m *member) []int {
	hosts := upstream.FindAllStringSubmatch(m.all(), -1)
	for rank, follows := range []func(other *member) bool{
		func(other *member) bool {
			return arePeers(other, m) ||
				slices.ContainsFunc(hosts, func(match []string) bool { return isCalled(other.ServiceConfig, match[1]) })
		},
		func(other *member) bool { _, waits := m.DependsOn[other.Name]; return waits },
		func(*member) bool { return true },
	} {
		var found []int
		for i, c := range all {
			if c[0].kind == m.kind && slices.ContainsFunc(c, follows) {
				found = append(found, i)
			}
		}
		if len(found) > 1 && (rank > 0 || m.part != sentinel) {
			return found[:1]
		}
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

var monitored = regexp.MustCompile(`(?i)\bsentinel\s+monitor\s+["']?([^\s"']+)`)

// masterNames returns the names under which the Sentinels of a cluster watch masters, as far as they can be read.
func (c cluster) masterNames() (names []string) {
	for _, m := range c {
		if !m.watches {
			continue
		}
		matches := monitored.FindAllStringSubmatch(m.text, -1)
		if len(matches) == 0 {
			matches = monitored.FindAllStringSubmatch(m.substitute(m.dockerfile), -1)
		}
		var found []string
		for _, match := range matches {
			if masterName.MatchString(match[1]) && !isPlaceholder(match[1]) {
				found = append(found, match[1])
			}
		}
		if len(found) == 0 {
			found = []string{m.variable("REDIS_MASTER_SET", "REDIS_MASTER_NAME", "MASTER_NAME", "SENTINEL_MASTER_NAME")}
		}
		names = append(names, found...)
	}
	names = slices.DeleteFunc(names, func(name string) bool { return !masterName.MatchString(name) })
	slices.Sort(names)
	return slices.Compact(names)
}

var masterName = regexp.MustCompile(`^[A-Za-z0-9._-]{1,128}$`)

// scope returns the name of a Patroni member's cluster, or "".
func (m *member) scope() string {
	if m.patroni == nil {
		return ""
	}
	return cmp.Or(m.variable("PATRONI_SCOPE", "SCOPE"), m.patroni.Scope)
}
