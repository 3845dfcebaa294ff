package compose

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// listener is a port of a proxy, with the servers behind it.
type listener struct {
	port    int
	servers []address
	// check is how the proxy chooses among them.
	check string
}

// address is a host with a port. The port is 0 if it is not known.
type address struct {
	host string
	port int
}

var (
	// replicaCheck and leaderCheck match the requests to Patroni and the answers of Redis that select a role.
	replicaCheck = regexp.MustCompile(`/(replica|read-only|standby($|\s)|a?sync)|role:slave`)
	leaderCheck  = regexp.MustCompile(`httpchk|http-check|role:master`)
	// apiCheck matches checks that need the REST API of Patroni.
	apiCheck = regexp.MustCompile(`httpchk|http-check`)
)

// haproxySection is a listen, frontend or backend section.
type haproxySection struct {
	listener
	ports    []int
	backends []string
	// standby are the servers with the option backup.
	standby []address
}

// parseHAProxy returns the ports of a configuration that have servers. A page of statistics has none.
func parseHAProxy(config string) (list []listener) {
	var sections []*haproxySection
	backends := map[string]*haproxySection{}
	current := &haproxySection{}
	for line := range strings.Lines(config) {
		line, _, _ = strings.Cut(line, "#")
		words := append(strings.Fields(line), "", "", "", "")
		switch words[0] {
		case "listen", "frontend", "backend", "defaults", "global", "resolvers", "peers":
			current = &haproxySection{ports: boundPorts(words[2])}
			sections = append(sections, current)
			if words[0] != "frontend" {
				backends[words[1]] = current
			}
		case "bind":
			current.ports = append(current.ports, boundPorts(words[1])...)
		case "default_backend":
			current.backends = slices.Insert(current.backends, 0, words[1])
		case "use_backend":
			current.backends = append(current.backends, words[1])
		case "server", "server-template":
			server := parseAddress(words[2])
			if words[0] == "server-template" {
				server = parseAddress(words[3])
			}
			if slices.Contains(words, "backup") {
				current.standby = append(current.standby, server)
			} else {
				current.servers = append(current.servers, server)
			}
		case "option", "http-check", "tcp-check":
			current.check += line
		}
	}
	for _, s := range sections {
		l := s.resolve(backends)
		for _, l.port = range s.ports {
			if len(l.servers) > 0 {
				list = append(list, l)
			}
		}
	}
	return list
}

// resolve returns the servers and the check of a section, with those of its backends. The default backend decides the
// check.
func (s *haproxySection) resolve(backends map[string]*haproxySection) (l listener) {
	all := []*haproxySection{s}
	for _, name := range s.backends {
		if backends[name] != nil {
			all = append(all, backends[name])
		}
	}
	for _, section := range all {
		servers := section.servers
		if len(servers) == 0 {
			servers = section.standby
		}
		if len(l.servers) == 0 {
			l.check = section.check
		}
		l.servers = append(l.servers, servers...)
	}
	return l
}

func boundPorts(list string) (ports []int) {
	for one := range strings.SplitSeq(list, ",") {
		if port := parseAddress(one).port; port != 0 {
			ports = append(ports, port)
		}
	}
	return ports
}

func parseAddress(text string) address {
	text = strings.Trim(text, `"'`)
	i := strings.LastIndex(text, ":")
	if i < 0 {
		return address{host: text}
	}
	port, _ := strconv.Atoi(text[i+1:])
	return address{text[:i], port}
}

// listeners returns the ports of a proxy. members are all services that can be behind it.
func (m *member) listeners(members []*member) []listener {
	if m.kind != "haproxy" {
		return m.poolListeners(members)
	}
	list := parseHAProxy(m.text)
	if len(list) == 0 {
		list = parseHAProxy(m.read("haproxy.cfg"))
	}
	if len(list) > 0 {
		return list
	}
	// The image of Patroni writes a configuration with these ports.
	for _, other := range members {
		if other.patroni != nil && (m.base == other.base && m.dockerfile == other.dockerfile ||
			m.env["PATRONI_SCOPE"] != "" && m.env["PATRONI_SCOPE"] == other.scope()) {
			servers := []address{{host: other.Name}}
			return []listener{{5000, servers, "httpchk /primary"}, {5001, servers, "httpchk /replica"}}
		}
	}
	return nil
}

var (
	poolPort = regexp.MustCompile(`(?im)^\s*(?:listen_port|port|PG(?:BOUNCER|POOL)_(?:LISTEN_)?PORT(?:_NUMBER)?)` +
		`\s*=\s*(\d+)`)
	// poolServer matches a host, which can have a port after it.
	poolServer = regexp.MustCompile(`(?i)(?:host\w*\s*=?\s*["']?|@|[=,]\d+:|\[\s*")([\w.-]+)["']?` +
		`(?:(?::|",\s*|\s[^\n]*?\bport\s*=\s*)(\d+))?`)
	// poolRename matches an entry of PgBouncer with the name of its database at the server.
	poolRename = regexp.MustCompile(`(?m)^\s*([\w*-]+)\s*=.*\b(?:dbname\s*=\s*([\w-]+))`)
)

// poolConfig returns the settings of a connection pool such as PgBouncer.
func (m *member) poolConfig() string {
	text := m.all()
	for _, suffix := range []string{".ini", ".conf", ".toml"} {
		text += "\n" + m.read(m.kind+suffix)
	}
	return text
}

// poolListeners returns the port of a connection pool.
func (m *member) poolListeners(members []*member) []listener {
	config := m.poolConfig()
	usual := 6432
	if strings.Contains(m.base, "edoburu/") || m.kind == "pgpool" {
		usual = 5432
	}
	port, _ := strconv.Atoi(lastMatch(poolPort, config))
	l := listener{port: cmp.Or(port, usual)}
	for _, match := range poolServer.FindAllStringSubmatch(config, -1) {
		isServer := func(other *member) bool {
			return other != m && other.kind != redis && other.part != store && isCalled(other.ServiceConfig, match[1])
		}
		if slices.ContainsFunc(members, isServer) {
			port, _ := strconv.Atoi(cmp.Or(match[2], m.variable("DB_PORT", "POSTGRESQL_PORT", "DATABASES_PORT")))
			l.servers = append(l.servers, address{match[1], port})
		}
	}
	if len(l.servers) == 0 {
		return nil
	}
	return []listener{l}
}

// renamesDatabases reports whether clients of a pool ask for other databases than the server has.
func (m *member) renamesDatabases() bool {
	return m.kind == "pgbouncer" &&
		slices.ContainsFunc(poolRename.FindAllStringSubmatch(m.poolConfig(), -1), func(match []string) bool {
			return match[1] != match[2]
		})
}
