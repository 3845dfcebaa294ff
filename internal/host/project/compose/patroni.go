package compose

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/yamltree"
)

// patroniConfig is the part of patroni.yml that matters to apps.
type patroniConfig struct {
	Scope     string
	Citus     map[string]any
	Bootstrap struct {
		DCS           struct{ PostgreSQL patroniPostgres } `yaml:"dcs"`
		Access        []string                             `yaml:"pg_hba"`
		PostBootstrap string                               `yaml:"post_bootstrap"`
		PostInit      string                               `yaml:"post_init"`
		Users         map[string]struct {
			Password string
			Options  []string
		}
	}
	PostgreSQL patroniPostgres
	Tags       struct{ NoFailover string }
}

type patroniPostgres struct {
	Listen         string
	BinDir         string   `yaml:"bin_dir"`
	Access         []string `yaml:"pg_hba"`
	Parameters     map[string]string
	Authentication struct {
		Superuser struct{ Username, Password string }
	}
}

var (
	patroniImage   = regexp.MustCompile(`(^|[-_])(patroni|spilo)([-_](pg|postgres\w*|node|ha))?$`)
	patroniProgram = program(`patroni(?:\.py)?`)
	patroniPackage = regexp.MustCompile(`(?i)\b(install|add)\s(\\\r?\n|[^\n&;])*\bpatroni\b`)
	patroniSection = regexp.MustCompile(`(?m)^(bootstrap|postgresql):`)
	// hereDocument matches the content that a script writes with <<EOF.
	hereDocument = regexp.MustCompile(`(?s)<<-?\s*['"]?[A-Z]+['"]?[^\n]*\n(.*?)\n\s*[A-Z]+\s*(?:\n|$)`)
	// unfilled matches what a template leaves to the start of the service. It can be invalid YAML.
	unfilled = regexp.MustCompile(`\{\{[^}\n]*\}\}|\$\{[^}\n]*\}`)
)

// isPatroni reports whether a service has Patroni, or the settings of one of its members.
func (m *member) isPatroni() bool {
	if patroniImage.MatchString(imageName(m.base)) || patroniProgram.MatchString(m.text) ||
		patroniPackage.MatchString(m.dockerfile) {
		return true
	}
	return m.variable("PATRONI_NAME", "PATRONI_SCOPE", "PATRONI_CONFIGURATION") != "" &&
		(m.dockerfile == "" && m.env["PATRONI_NAME"] != "" || postgresWord.MatchString(m.dockerfile+m.base))
}

// readPatroni returns the configuration of a member. It is empty if the project has none that can be read.
func (m *member) readPatroni() *patroniConfig {
	texts := []string{m.variable("PATRONI_CONFIGURATION", "SPILO_CONFIGURATION")}
	for _, match := range hereDocument.FindAllStringSubmatch(m.text, -1) {
		texts = append(texts, match[1])
	}
	texts = append(texts, m.files...)
	for _, p := range m.placed { // the image can name the file
		if strings.Contains(path.Base(p.target), ".y") {
			texts = append(texts, m.read(p.target))
		}
	}
	for _, text := range append(texts, m.read("patroni.yml"), m.read("patroni.yaml")) {
		var document yaml.Node
		text = unfilled.ReplaceAllString(text, "__unknown__")
		if patroniSection.MatchString(text) && yamltree.Unmarshal([]byte(text), &document) == nil {
			config := &patroniConfig{}
			_ = document.Decode(config) // a value of another type leaves the others intact
			return config
		}
	}
	return &patroniConfig{}
}

// parameters returns the settings of PostgreSQL.
func (c *patroniConfig) parameters() map[string]string {
	all := map[string]string{}
	for _, section := range []patroniPostgres{c.Bootstrap.DCS.PostgreSQL, c.PostgreSQL} {
		for name, value := range section.Parameters {
			all[name] = value
		}
	}
	return all
}

// trustRule matches a line of pg_hba.conf that lets other machines in without a password.
var trustRule = regexp.MustCompile(`^host\w*\s+all\s+all\s+(all|0\.0\.0\.0/0|(10|172|192)\.\S+)\s+trust\b`)

func (c *patroniConfig) trusts() bool {
	rules := slices.Concat(c.Bootstrap.Access, c.Bootstrap.DCS.PostgreSQL.Access, c.PostgreSQL.Access)
	return slices.ContainsFunc(rules, trustRule.MatchString)
}

// bootstrapScript returns the script that Patroni runs in a new cluster, and the name that the configuration gives it.
func (m *member) bootstrapScript() (script placed, name string) {
	if m.patroni == nil {
		return placed{}, ""
	}
	name = cmp.Or(m.patroni.Bootstrap.PostBootstrap, m.patroni.Bootstrap.PostInit)
	for _, word := range strings.Fields(name) { // such as: bash /setup.sh
		if file, found := m.find(word); found && file.source != "" {
			return file, word
		}
	}
	return placed{}, name
}

// superuser returns the login of a member's superuser. Patroni's variables override its file.
func (r *reader) superuser(m *member) project.Login {
	configured := m.patroni.PostgreSQL.Authentication.Superuser
	known := func(value string) string {
		if isPlaceholder(value) {
			return ""
		}
		return value
	}
	l := project.Login{
		User: cmp.Or(r.setting(m.ServiceConfig, "PATRONI_SUPERUSER_USERNAME", "PGUSER_SUPERUSER"),
			known(configured.Username)),
		Password: cmp.Or(r.setting(m.ServiceConfig, "PATRONI_SUPERUSER_PASSWORD", "PGPASSWORD_SUPERUSER"),
			known(configured.Password)),
	}
	if imageName(m.base) == "spilo" {
		l.Password = cmp.Or(l.Password, "zalando") // the default of that image
	}
	return l
}

// addPatroni gives a database what the configuration of its Patroni says: access, users, settings and the script.
func (r *reader) addPatroni(d *project.Database, m *member) {
	at := r.lines.service(m.Name)
	d.Trust = d.Trust || m.patroni.trusts()
	d.Others = slices.DeleteFunc(r.bootstrapUsers(m), func(l project.Login) bool { return l.User == d.User })
	script, name := m.bootstrapScript()
	switch used := r.usedLogin(); {
	case script.source != "": // Patroni runs only this one, which can run the others
		target := path.Join(initFolder, strings.TrimSuffix(path.Base(name), ".sh")+".sh")
		d.InitScripts = []string{script.source}
		d.Env["PGDATABASE"] = d.Name // Patroni names it in an argument
		d.InitFiles = slices.Insert(d.InitFiles, 0, project.Volume{Source: script.source, Target: target})
		m.moveFiles(d, script)
	case name != "":
		r.note(at, "The script that Patroni runs in a new cluster is not in the project, so it does not run")
	case len(d.InitScripts) == 0 && validRole.MatchString(used.User) && !slices.Contains(ownRoles, used.User) &&
		!slices.ContainsFunc(d.Logins(), func(l project.Login) bool { return l.User == used.User }):
		r.note(at, "The files of %s do not create the user %s. Unless a service does, mount a script that creates it "+
			"into %s", m.Name, used.User, initFolder)
	}
	if d.Password == "" && !d.Trust {
		r.note(at, "The password of %s in %s cannot be read, so it is POSTGRES_PASSWORD of .local/secrets.env",
			d.User, m.Name)
	}
	var ignored []string
	parameters := m.patroni.parameters()
	for _, name := range sortedKeys(parameters) {
		switch value := parameters[name]; {
		case slices.Contains(clientParameters, name) && !isPlaceholder(value), name == "wal_level" && value == "logical",
			// The spec refuses most of these, so render.Notes names them without that advice.
			project.IsManagedParameter(name, value) && !replicationParameter.MatchString(name):
			if d.Parameters == nil {
				d.Parameters = map[string]string{}
			}
			d.Parameters[name] = value
		case !replicationParameter.MatchString(name) && !r.settings.SetsSpec(postgres, "parameters", name):
			ignored = append(ignored, name)
		}
	}
	if len(ignored) > 0 {
		r.note(at, "These settings of %s are not applied: %s. You can set them in pawskind.yaml under "+
			"spec.postgres.parameters", m.Name, shorten(ignored))
	}
}

// moveFiles puts the files of the project that a script reads into the init folder, because the environment's
// PostgreSQL can write nowhere else. The script then reads them there.
func (m *member) moveFiles(d *project.Database, script placed) {
	for _, word := range fileWord.FindAllString(commentLine.ReplaceAllString(script.content, ""), -1) {
		word = path.Clean(word)
		file, found := m.locate(word)
		if !found || !path.IsAbs(word) || file.source == "" || project.Within(initFolder, word) || d.Moved[word] != "" ||
			isFolder(file.source) && !hasScripts(file.source) {
			continue
		}
		if d.Moved == nil {
			d.Moved = map[string]string{}
		}
		d.Moved[word] = path.Join(initFolder, "files", word)
		d.InitFiles = append(d.InitFiles, project.Volume{Source: file.source, Target: d.Moved[word]})
	}
}

// hasScripts reports whether a folder has SQL files or shell scripts. A folder with data has none.
func hasScripts(folder string) bool { return len(scriptsAt(initFolder, folder)) > 0 }

// clientParameters are the settings of a Patroni that the environment takes over, because apps depend on them. Most
// others are made for the size of another machine.
var clientParameters = []string{
	"max_connections", "max_prepared_transactions", "max_locks_per_transaction", "timezone", "search_path",
	"statement_timeout", "lock_timeout", "idle_in_transaction_session_timeout", "default_transaction_isolation",
}

// replicationParameter matches settings that the environment has its own values for.
var replicationParameter = regexp.MustCompile(
	`^(wal_|hot_standby|max_wal_senders|max_replication_slots|unix_socket_|listen_addresses|port$|password_encryption)`)

// validRole matches the names that the environment's users can have.
var validRole = regexp.MustCompile(`^[A-Za-z_][\w.-]{0,62}$`)

// bootstrapUsers returns the users that Patroni creates, except those that its script creates before.
func (r *reader) bootstrapUsers(m *member) (list []project.Login) {
	script, _ := m.bootstrapScript()
	for _, name := range sortedKeys(m.patroni.Bootstrap.Users) {
		user := m.patroni.Bootstrap.Users[name]
		if !validRole.MatchString(name) || slices.Contains(ownRoles, name) || createsRole(script.content, name) ||
			isPlaceholder(user.Password) {
			continue
		}
		// The environment's users have no single rights such as CREATEDB.
		list = append(list, project.Login{User: name, Password: user.Password, Official: len(user.Options) > 0})
	}
	return list
}

// ownRoles are roles of the environment's PostgreSQL that a project cannot create.
var ownRoles = []string{"replicator", "rewind"}

// createsRole reports whether a script creates a role.
func createsRole(script, name string) bool {
	return regexp.MustCompile(`(?i)\bcreate\s+(user|role)\s+"?` + regexp.QuoteMeta(name) + `\b`).MatchString(script)
}

// serverVersion matches the major version in the names of PostgreSQL's packages and folders.
var serverVersion = regexp.MustCompile(`(?:\bpostgresql[-/]?|\bpgsql-|\bspilo-|PG_(?:MAJOR|VERSION)=["']?)(\d\d)\b`)

// version returns the major version of a server, or "". The tag of an image of Patroni is not that of PostgreSQL.
func (m *member) version() string {
	name := imageName(m.base)
	if m.patroni == nil || databases[name] == postgres && !patroniImage.MatchString(name) {
		version := majorVersion(m.base)
		number, _ := strconv.ParseFloat(version, 64)
		if m.kind == postgres && number < 9 || number > 30 || databases[name] == "" && !postgresTag.MatchString(m.base) {
			return "" // the tag is a date, or has the version of an extension or a distribution
		}
		return version
	}
	for _, text := range []string{m.patroni.PostgreSQL.BinDir, m.base, m.dockerfile} {
		if version := lastMatch(serverVersion, text); version != "" {
			return version
		}
	}
	if version := majorVersion(m.base); len(version) == 2 && version[0] == '1' && patroniImage.MatchString(name) {
		return version // Patroni itself has no such version
	}
	return m.env["PGVERSION"]
}

// shorten joins the first names and counts the others.
func shorten(names []string) string {
	const most = 8
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}
