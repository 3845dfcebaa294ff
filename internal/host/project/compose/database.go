package compose

import (
	"cmp"
	"maps"
	"net/url"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
)

// database returns what both kinds of databases have in common, or nil if none is replaced. The first server stands for
// all.
func (r *reader) database(kind string) *project.Database {
	if len(r.replaced[kind]) == 0 {
		return nil
	}
	first := r.replaced[kind][0]
	own := r.clusters[slices.IndexFunc(r.clusters, func(c cluster) bool { return slices.Contains(c, first) })]
	return &project.Database{Service: first.Name, Version: first.version(), Server: r.server(first, own.handMade())}
}

// etcd returns the replaced stores of Patroni, or nil.
func (r *reader) etcd() *project.Database {
	servers := r.servers(etcd)
	if len(servers) == 0 {
		return nil
	}
	d := &project.Database{Version: majorVersion(BaseImage(servers[0]))}
	for _, s := range servers {
		d.Aliases = appendNew(d.Aliases, r.hosts(s)...)
		for _, p := range s.Ports {
			if published, err := strconv.Atoi(p.Published); err == nil && p.Target == 2379 && d.Port == 0 {
				d.Port = published
			}
		}
	}
	if i := slices.IndexFunc(servers, func(s types.ServiceConfig) bool { return len(s.Ports) > 0 }); i >= 0 {
		r.note(r.lines.find(servers[i].Name, "ports", ""),
			"The environment's etcd takes the place of %s, and publishes no port", servers[i].Name)
	}
	return d
}

func (r *reader) postgres() *project.Database {
	d := r.database(postgres)
	if d == nil {
		return nil
	}
	m := r.replaced[postgres][0]
	first, login := m.ServiceConfig, r.login(m)
	d.User, d.Password, d.Name = login.User, login.Password, login.Name
	r.addInitScripts(d, first)
	d.Env, d.Trust = r.environment(first), r.setting(first, "POSTGRES_HOST_AUTH_METHOD") == "trust"
	switch variable := passwordFileVariable(d.Env); {
	case d.Password != "" || d.Trust || m.elects() || isProvided(first):
	case variable != "":
		r.note(r.lines.find(first.Name, "environment", variable), "%s gets no password from %s, so it has "+
			"POSTGRES_PASSWORD of .local/secrets.env. To set your own, mount a file with the password there",
			first.Name, d.Env[variable])
	default: // older images let everybody in, and newer ones do not start
		d.Trust = true
	}
	if major, err := strconv.ParseFloat(d.Version, 64); err == nil && major < 14 && !d.Trust {
		r.note(r.lines.find(first.Name, "image", ""), "%s has passwords as SCRAM, not as MD5. "+
			"A driver from before 2018, or a pooler that has only an MD5 hash, cannot log in", first.Name)
	}
	d.Locale = r.locale(first)
	d.PostGIS = imageName(BaseImage(first)) == "postgis"
	if m.patroni != nil {
		r.addPatroni(d, m)
	} else {
		d.Parameters = r.parameters(withBuiltCommand(first))
	}
	maps.DeleteFunc(d.Parameters, func(name, _ string) bool { return r.settings.SetsSpec(postgres, "parameters", name) })
	for _, c := range r.clusters {
		if c[0] == m || c[0].kind != postgres {
			continue
		}
		if other := r.login(c[0]); other.User != d.User || other.Name != d.Name {
			other.Service = c[0].Name
			d.Others = append(d.Others, other)
		}
	}
	return d
}

// passwordVariables have the password of a PostgreSQL server.
var passwordVariables = []string{"POSTGRES_PASSWORD", "POSTGRESQL_PASSWORD", "POSTGRES_PASS"}

// passwordFileVariable returns the variable that names a file with a server's password, or "".
func passwordFileVariable(env map[string]string) string {
	for _, name := range passwordVariables {
		if env[name+"_FILE"] != "" {
			return name + "_FILE"
		}
	}
	return ""
}

// english is the locale of the official image.
const english = "en_US.UTF-8"

// localeOption matches the option of initdb that says how texts are sorted.
var localeOption = regexp.MustCompile(`--(?:locale|lc-collate|icu-locale|builtin-locale)[= ]['"]?([^'" ]+)`)

// locale returns how a server sorts texts: by default as in US English if its image is based on Debian, and by the
// numbers of the characters on Alpine.
func (r *reader) locale(s types.ServiceConfig) string {
	if strings.Contains(BaseImage(s), "alpine") {
		return ""
	}
	wanted := r.setting(s, "LC_ALL", "LC_COLLATE", "LANG")
	if match := localeOption.FindStringSubmatch(r.setting(s, "POSTGRES_INITDB_ARGS")); match != nil {
		wanted = match[1]
	}
	switch strings.ToLower(strings.ReplaceAll(wanted, "-", "")) {
	case "", "en_us.utf8":
		return english
	case "c", "posix", "c.utf8":
		return ""
	}
	if !r.settings.SetsSpec(postgres, "locale") {
		r.note(r.lines.find(s.Name, "environment", ""),
			"%s sorts texts by %s in the environment, not by %s", s.Name, english, wanted)
	}
	return english
}

// login returns the user and the database that a server sets up. The defaults are those of the official image.
func (r *reader) login(m *member) project.Login {
	var l, used project.Login
	if m.patroni != nil {
		l = r.superuser(m)
	}
	if m.elects() {
		used = r.usedLogin()
	}
	if used.Name != "" && r.createsDatabase(used.Name) {
		used.Name = ""
	}
	s := m.ServiceConfig
	l.User = cmp.Or(l.User, r.setting(s, "POSTGRES_USER", "POSTGRESQL_USERNAME"), "postgres")
	l.Password = cmp.Or(l.Password, r.setting(s, passwordVariables...))
	if l.Password == "" && used.User == l.User {
		l.Password = used.Password
	}
	l.Name = cmp.Or(r.setting(s, "POSTGRES_DB", "POSTGRESQL_DATABASE", "POSTGRES_DBNAME"), used.Name, l.User)
	if script, _ := m.bootstrapScript(); script.source != "" {
		l.Name = "postgres" // the script creates the databases
	}
	return l
}

// createsDatabase reports whether a job creates a database, and would fail if it existed.
func (r *reader) createsDatabase(name string) bool {
	create := regexp.MustCompile(`(?i)(create\s+database\s+\W*|createdb\s.*)\b` + regexp.QuoteMeta(name) + `\b`)
	return slices.ContainsFunc(r.names(), func(service string) bool {
		return r.member(service) == nil && create.MatchString(r.startupOf(r.project.Services[service]).text)
	})
}

// setting returns the first of the variables that has a value. With the suffix _FILE, a variable names a secret.
func (r *reader) setting(s types.ServiceConfig, names ...string) string {
	var image map[string]string
	if s.Build != nil {
		stage, _ := buildStage(s.Build)
		image = stage.Env
	}
	for _, name := range names {
		if value := s.Environment[name]; value != nil && *value != "" {
			return *value
		}
		if image[name] != "" && s.Environment[name] == nil {
			return image[name]
		}
		file := s.Environment[name+"_FILE"]
		if file == nil {
			continue
		}
		if value, found := r.fileIn(s, *file); found {
			return value
		}
	}
	return ""
}

// mountedAt returns the file of this machine that a service has at a path, or "".
func mountedAt(s types.ServiceConfig, file string) string {
	for _, v := range s.Volumes {
		if v.Type == types.VolumeTypeBind && project.Within(v.Target, file) {
			if rest, err := filepath.Rel(v.Target, file); err == nil {
				return filepath.Join(v.Source, rest)
			}
		}
	}
	return ""
}

// connectionURL matches the user, the password, the first host and the database of a connection URL.
var connectionURL = regexp.MustCompile(
	`postgres[^:/]*://(?:([^/@:\s]*)(?::([^/@\s]*))?@)?([A-Za-z0-9_.-]+)(?::\d+)?(?:,[^/\s]*)?/([A-Za-z0-9_-]+)`)

// loginVariable matches the variables with which apps name their PostgreSQL, and what each is.
var loginVariable = regexp.MustCompile(
	`^(?:\w+_)?(?:DB|DATABASE|PG|POSTGRES(?:QL)?)_?(?:(USER(?:NAME)?)|(PASS(?:WORD)?)|(NAME|DB|DATABASE))$`)

// usedLogin returns the login with which the first app connects to a cluster made by hand. Such a cluster often gets
// its database in ways that its files do not show.
func (r *reader) usedLogin() project.Login {
	isHost := func(host string) bool {
		return slices.ContainsFunc(r.servers(postgres), func(s types.ServiceConfig) bool { return isCalled(s, host) })
	}
	var found []project.Login
	for _, name := range r.names() {
		if r.member(name) != nil {
			continue
		}
		env := r.environment(r.project.Services[name])
		var l project.Login
		connects := false
		for _, key := range sortedKeys(env) {
			if match := connectionURL.FindStringSubmatch(env[key]); match != nil && isHost(match[3]) {
				password, _ := url.PathUnescape(match[2])
				found = append(found, project.Login{User: match[1], Password: password, Name: match[4]})
			}
			connects = connects || namesHost(key) && isHost(env[key])
			match := append(loginVariable.FindStringSubmatch(key), "", "", "", "")
			for i, field := range []*string{&l.User, &l.Password, &l.Name} {
				if match[i+1] != "" {
					*field = cmp.Or(*field, env[key])
				}
			}
		}
		if connects && validRole.MatchString(l.Name) {
			found = append(found, l)
		}
	}
	own := slices.IndexFunc(found, func(l project.Login) bool { return l.Name != "postgres" }) // not an exporter's
	return append(found, project.Login{})[max(own, 0)]
}

var (
	majorTag = regexp.MustCompile(`(?:^|-)v?(9\.\d|\d+)`)
	// postgresTag matches the tags of extensions, which can begin with the extension's own version.
	postgresTag = regexp.MustCompile(`(?:^|[-:])pg(\d+)`)
)

// majorVersion returns the major version in an image's tag, such as 16 of 16.4-alpine, pg16 or 0.8.0-pg16, and 9.6 of
// 9.6.24.
func majorVersion(image string) string {
	_, tag, found := strings.Cut(path.Base(image), ":")
	if !found {
		return ""
	}
	for _, pattern := range []*regexp.Regexp{postgresTag, majorTag} {
		if match := pattern.FindStringSubmatch(tag); match != nil {
			return match[1]
		}
	}
	return ""
}

// fileIn returns the text of a secret or a mounted file of a service, without the line end.
func (r *reader) fileIn(s types.ServiceConfig, path string) (text string, found bool) {
	for _, mounted := range s.Secrets {
		if secretTarget(mounted) == path {
			value, _ := r.content(types.FileObjectConfig(r.project.Secrets[mounted.Source]))
			return strings.TrimRight(string(value), "\r\n"), true
		}
	}
	source := mountedAt(s, path)
	if path == "" || source == "" {
		return "", false
	}
	value, err := confined.ReadFile(source)
	if err != nil {
		r.note(r.lines.find(s.Name, "volumes", path), "%s of %s cannot be read", r.relative(source), s.Name)
	}
	return strings.TrimRight(string(value), "\r\n"), true
}
