package app

import (
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
)

// connectionRules recognize services that an app does not reach.
var connectionRules = []logRule{
	{
		patterns(`(?i)https?://(?:localhost|127\.0\.0\.1):(?P<port>\d+)[^\n]*\n?[^\n]*(?:ECONNREFUSED|refused)`),
		func(s subject, facts map[string]string) advice {
			if s.listensOn(facts["port"]) {
				return advice{}
			}
			return advice{
				cause: "it expects another app at localhost:" + facts["port"], topic: TopicLocalhost, subject: facts["port"],
				remedy: "use the app's name as the host, such as http://backend:" + facts["port"] +
					". Next.js takes such addresses when it is built, so set them in env",
			}
		},
	},
	{
		patterns(
			`getaddrinfo (?:ENOTFOUND|EAI_AGAIN) (?P<host>[\w.-]+)`,                                   // Node.js
			`could not translate host name \\?"(?P<host>[^"\\\n]+)\\?" to address`,                    // libpq
			`lookup (?P<host>[\w.-]+)(?: on \S+)?: (?:no such host|server misbehaving)`,               // Go
			`(?i:failed to resolve) (?:host )?'(?P<host>[\w.-]+)'`,                                    // Netty, psycopg
			`UnknownHostException: (?P<host>[\w.-]+)(?::|\s|$)`,                                       // Java
			`Error -\d+ connecting to (?P<host>[\w.-]+):\d+`,                                          // redis-py
			`getaddrinfo for (?P<host>[\w.-]+) failed`,                                                // PHP 8
			`getaddrinfo failed: [^\n]*\[\w+://(?P<host>[\w.-]+):\d+\]`,                               // Predis
			`Failed to open TCP connection to (?P<host>[\w.-]+):\d+ \(getaddrinfo`,                    // Ruby
			`(?:Name or service not known|Temporary failure in name resolution) \((?P<host>[\w.-]+):`, // .NET
			`host not found in upstream "(?P<host>[\w.-]+)`,                                           // nginx
			`Unknown MySQL server host '(?P<host>[\w.-]+)'`, `Could not resolve host: (?P<host>[\w.-]+)`,
		),
		func(s subject, facts map[string]string) advice { return s.unresolved(facts["host"]) },
	},
	{
		patterns(
			`connect ECONNREFUSED \[?(?P<host>[\w.:]+)\]?:(?P<port>\d+)\b`, // Node.js
			`Connection to (?P<host>[\w.-]+):(?P<port>\d+) refused`,        // JDBC
			`connection to server at \\?"(?P<host>[^"\\\n]+)\\?"[^\n]*, port (?P<port>\d+) failed: Connection refused`,
			`Connection refused\s+Is the server running on host \\?"(?P<host>[^"\\\n]+)\\?"[^?]*port (?P<port>\d+)`,
			`dial tcp \[?(?P<host>[\w.:-]+)\]?:(?P<port>\d+): connect: connection refused`, // Go
			`Error 111 connecting to (?P<host>[\w.-]+):(?P<port>\d+)`,                      // redis-py
			`Connect call failed \('(?P<host>[\w.:]+)', (?P<port>\d+)`,                     // asyncio
			`host='(?P<host>[\w.-]+)', port=(?P<port>\d+)\)[^\n]*Connection refused`,       // urllib3
			`Connection refused \[\w+://(?P<host>[\w.-]+):(?P<port>\d+)\]`,                 // Predis
			`Connection refused - connect\(2\) for \\?"?(?P<host>[\w.-]+)\\?"? port (?P<port>\d+)`,
			`Failed to connect to \[?(?P<host>[\w.:-]+)\]?:(?P<port>\d+)\s(?s:.*)Connection refused`, // Npgsql
			`Connection refused \(?\[?(?P<host>[\w.:-]+)\]?:(?P<port>\d+)`,                           // .NET
			`Connection refused: (?P<host>[\w.-]+)/[\w.:<>]+:(?P<port>\d+)`,                          // Netty
			`Unable to connect to (?P<host>[\w.-]+)(?:/<unresolved>)?:(?P<port>\d+)`,                 // Lettuce
			`UnableToConnect on (?P<host>[\w.-]+):(?P<port>\d+)`,                                     // StackExchange.Redis
			"Can't reach database server at `(?P<host>[\\w.-]+)`?:`?(?P<port>\\d+)`",                 // Prisma
			`\(111: Connection refused\)[^\n]*upstream: "\w+://(?P<host>[\w.-]+):(?P<port>\d+)`,      // nginx
			`Can't connect to (?:MySQL|MariaDB) server on '(?P<host>[\w.-]+)(?::(?P<port>\d+))?' \(111`,
		),
		func(s subject, facts map[string]string) advice { return s.refused(facts["host"], facts["port"]) },
	},
	{
		patterns(`SQLSTATE\[HY000\] \[2002\] Connection refused`),
		func(subject, map[string]string) advice { return unavailable("the database") },
	},
	{
		patterns(
			`cannot execute \w+(?: \w+)* in a read-only transaction`, `READONLY You can't write against a read only replica`,
		),
		func(s subject, _ map[string]string) advice {
			return advice{
				cause:  "it still uses a connection to the database leader before a failover",
				remedy: fmt.Sprintf("pawskind restart %s. To find the setting to change: pawskind drill app", s.app.Name),
				passes: true,
			}
		},
	},
	{
		patterns(
			`the database system is (?:starting up|shutting down|in recovery mode|not yet accepting connections)`,
			`terminating connection due to administrator command`,
		),
		func(subject, map[string]string) advice { return unavailable("PostgreSQL") },
	},
}

func unavailable(service string) advice {
	return advice{
		cause:  service + " does not accept connections",
		remedy: "see whether it runs: pawskind health",
		passes: true,
	}
}

// unresolved explains a host name without an address. A name that no service has needs a change.
func (s subject) unresolved(host string) advice {
	cause := fmt.Sprintf("the host name %s has no address", host)
	known := slices.ContainsFunc(s.Hosts, func(h Host) bool { return h.Name == host })
	switch {
	case strings.Contains(host, "."):
		return advice{cause: cause, remedy: "check the name and the connection to the internet", passes: true}
	case known || s.Hosts == nil:
		return advice{cause: cause, remedy: "see whether the service runs: pawskind health", passes: true}
	case slices.Contains(s.Services, host):
		return advice{
			cause:  fmt.Sprintf("it needs %s, which is not in the environment", host),
			remedy: "run pawskind up, which starts it or says why it is left out",
		}
	}
	const most = 6
	var names []string
	for _, h := range s.Hosts[:min(most, len(s.Hosts))] {
		names = append(names, h.Name)
	}
	return advice{
		cause:  fmt.Sprintf("no service has the name %s", host),
		remedy: fmt.Sprintf("use one of %s in %s", strings.Join(names, ", "), s.setting(host)),
	}
}

// refused explains a refused connection. It needs a change if the host or the port is wrong.
func (s subject) refused(host, port string) advice {
	address, err := netip.ParseAddr(host)
	if host == "localhost" || err == nil && address.IsLoopback() {
		return s.onLocalhost(port)
	}
	i := slices.IndexFunc(s.Hosts, func(h Host) bool { return h.Name == host })
	if i >= 0 && s.Hosts[i].Port != 0 && port != "" && strconv.Itoa(s.Hosts[i].Port) != port {
		return advice{
			cause:  fmt.Sprintf("%s listens on port %d, not on %s", host, s.Hosts[i].Port, port),
			remedy: fmt.Sprintf("use port %d in %s", s.Hosts[i].Port, s.setting(port)),
		}
	}
	if i < 0 && err != nil && s.Hosts != nil && !strings.Contains(host, ".") { // some drivers do not tell the difference
		return s.unresolved(host)
	}
	if err == nil && servers[port].name != "" {
		return unavailable(servers[port].name)
	}
	return unavailable(strings.TrimSuffix(host+":"+port, ":"))
}

// servers are the databases and brokers with these ports, and the variables that have their hosts.
var servers = map[string]struct{ name, variable string }{
	"5432": {"PostgreSQL", "PGHOST"}, "6379": {"Redis", "REDIS_HOST"}, "3306": {"MySQL", ""}, "27017": {"MongoDB", ""},
	"5672": {"RabbitMQ", ""}, "9092": {"Kafka", ""}, "9200": {"Elasticsearch", ""},
}

// onLocalhost explains a connection to the app's own container, where no other service runs.
func (s subject) onLocalhost(port string) advice {
	if s.listensOn(port) {
		return advice{}
	}
	server := servers[port]
	switch {
	case server.variable != "":
		return advice{
			cause: "it expects a database on localhost",
			remedy: fmt.Sprintf("set the host from the variable %s, or name it in %s",
				server.variable, s.setting("localhost")),
		}
	case server.name != "":
		return advice{
			cause:  fmt.Sprintf("it expects %s on localhost", server.name),
			remedy: "use the name of its service as the host in " + s.setting("localhost"),
		}
	}
	return advice{
		cause: "it expects another service at localhost:" + port, topic: TopicLocalhost, subject: port,
		remedy: "use the name of that service as the host in " + s.setting("localhost"),
	}
}

// listensOn reports whether a process of the app listens on a port now.
func (s subject) listensOn(port string) bool {
	number, err := strconv.Atoi(port)
	return err == nil && (slices.Contains(s.Listening, number) || slices.Contains(s.Loopback, number))
}
