package names

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Unclear is the name of a server that stays in a variable, although it may be meant as a host.
type Unclear struct {
	Variable, Name string
	// Address stands for the name on this machine.
	Address string
}

// word matches a text that can be a host name.
var word = regexp.MustCompile(`[\w.-]+`)

// Replace replaces host names in the values of variables by addresses, for programs that cannot be told names. TLS then
// verifies the certificate, but not the name. A user, a database or a driver often has the name of a service, so a name
// changes only where it is clearly a host.
func Replace(env map[string]string, hosts []Host) (replaced map[string]string, unclear []Unclear) {
	byName := map[string]Host{}
	for _, h := range hosts {
		for _, name := range h.Names {
			byName[name] = h
		}
	}
	replaced = map[string]string{}
	for _, variable := range slices.Sorted(maps.Keys(env)) {
		value, result, copied := env[variable], "", 0
		for _, at := range word.FindAllStringIndex(value, -1) {
			name := value[at[0]:at[1]]
			host, isName := byName[name]
			if !isName {
				continue
			}
			u := Unclear{Variable: variable, Name: name, Address: host.Address}
			switch role := (mention{variable, value[:at[0]], value[at[1]:]}).role(host.Ports); {
			case role == isHost:
				result, copied = result+value[copied:at[0]]+host.Address, at[1]
			case role == mayBeHost && !slices.Contains(unclear, u):
				unclear = append(unclear, u)
			}
		}
		result += value[copied:]
		if result != value || !strings.Contains(value, "://") { // the URL of another server keeps its check
			result = strings.ReplaceAll(result, "sslmode=verify-full", "sslmode=verify-ca")
		}
		replaced[variable] = result
	}
	return replaced, unclear
}

// role is what a name means in a value.
type role int

const (
	noHost role = iota
	mayBeHost
	isHost
)

// mention is the name of a server in the value of a variable, with the text before and after it.
type mention struct{ variable, before, after string }

// Patterns for the text after a name.
var (
	// credentials follow the user in a URL.
	credentials = regexp.MustCompile(`^(:[^/\s,;]*)?@`)
	// hostEnd is a port, or a character that can follow a host.
	hostEnd = regexp.MustCompile(`^(?::(\d+)(?:$|[^\w.-])|$|[/?#,;&\s'"\\)\]}])`)
)

// Patterns for the text before a name.
var (
	// authority is a URL up to one of its hosts.
	authority = regexp.MustCompile(`(^|[^\w/])//([^/\s;?]*([;?][^/\s=]*)?@)?([\w.-]+(:\d+)?,)*$`)
	// storageURL has a folder or a bucket where other URLs have the host.
	storageURL = regexp.MustCompile(`\b(file|sqlite[\w+]*|unix|s3a?|gs)://$`)
	// login is a user before a host without a scheme, as in the connection strings of MySQL's driver for Go.
	login = regexp.MustCompile(`@(tcp\()?$`)
	// setting is a key of a connection string, an option or JSON, and the start of its value.
	setting = regexp.MustCompile(`((?i:data |user )?[\w.-]+)(?:\s*=\s*|"\s*:\s*)((?:[^;&\s=:]|:[^"\s]|, )*:?)$`)
	// list is nothing, or the earlier hosts of a list.
	list = regexp.MustCompile(`^(tcp:|[\['"]*([\w.-]+(:\d+)?[,;\s'"]+)*)$`)
	// separator is the end of another item, or of nothing.
	separator = regexp.MustCompile(`(^|[=,;\s'"\[(])$`)
)

// Patterns for the names of variables and the keys of settings.
var (
	// otherKey names a user, a password, a database, a kind of server, or the names by which others call the app.
	otherKey = regexp.MustCompile(`(?i)(user|user ?id|uid|login|role|owner|pass|password|passwd|pwd?|secret|token|key|` +
		`(user|db|database|app|application|project|master|bucket|cluster|cookie|otel_service)[_.-]*name|__name|` +
		`(postgres|sql|pg|db)_*(db|database)|^database|catalog|schema|bucket|prefix|namespace|` +
		`path|dir|image|title|description|` +
		`driver|engine|adapter|dialect|vendor|provider|type|scheme|protocol|method|mode|env|` +
		`^(db|queue|broadcast)_connection|vhost|(virtual|allowed|trusted)[_.-]?hosts?)$`)
	// hostKey names one or more hosts.
	hostKey = regexp.MustCompile(`(?i)(hosts?|host[_.-]?names?|servers?|addrs?|address(es)?|endpoints?|ur[il]s?|dsn|` +
		`[_.]ip|nodes|seeds|brokers|peers|sentinels|upstreams?|contact[_.-]?points|data source|` +
		`connection_?strings?(__\w+)?|_host_\w+)[_\d]*$`)
)

// role judges a name by its place in the value, by the ports of its server, and by the key that it belongs to.
func (m mention) role(ports []int32) role {
	end := hostEnd.FindStringSubmatch(m.after)
	if end == nil || credentials.MatchString(m.after) || storageURL.MatchString(m.before) {
		return noHost
	}
	key, before := m.variable, m.before
	if found := setting.FindStringSubmatch(m.before); found != nil {
		key, before = found[1], found[2]
	}
	port, hasPath := end[1], strings.HasPrefix(m.after, "/")
	isServed := slices.ContainsFunc(ports, func(p int32) bool { return strconv.Itoa(int(p)) == port })
	switch {
	case authority.MatchString(m.before):
		return isHost
	case strings.HasSuffix(before, "/"):
		return noHost
	case isServed:
		return isHost
	case otherKey.MatchString(key):
		return noHost
	case login.MatchString(before) && (port != "" || hasPath || strings.HasPrefix(m.after, ")")),
		hostKey.MatchString(key) && list.MatchString(before) && !hasPath:
		return isHost
	case separator.MatchString(before):
		return mayBeHost
	}
	return noHost
}
