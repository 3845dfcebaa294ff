package detect

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/variables"
	"github.com/paws360/pawskind/internal/naming"
)

// given are the variables that lead an app to the databases of its environment without a setting.
var given = regexp.MustCompile(`^(PG(HOST|PORT|USER|PASSWORD|DATABASE)|DATABASE_(URL|USERNAME|PASSWORD)|` +
	`REDIS_(URL|HOST|PORT|USERNAME|PASSWORD)|SPRING_DATA(SOURCE|_REDIS)_.*|PORT|SERVER_PORT)$`)

// postgresVariable and postgresURL match other names that applications use for the same values.
var (
	postgresVariable = regexp.MustCompile(`^(?:DB|DATABASE|POSTGRES|POSTGRESQL|PG|SQL|TYPEORM)_?` +
		`(HOST|HOSTNAME|SERVER|PORT|USER|USERNAME|PASS|PASSWORD|PASSWD|NAME|DB|DATABASE)$`)
	postgresURL = regexp.MustCompile(`^(?:DB|POSTGRES|POSTGRESQL|PG|DIRECT|POSTGRES_PRISMA)_(?:URL|URI|DSN)$|` +
		`^DATABASE_(?:URI|DSN)$`)
)

// connection returns the value of a variable that names a part of the connection to PostgreSQL. The value refers to the
// variables of the environment, so it contains no secret. It is empty for other variables.
func connection(name string) string {
	if given.MatchString(name) {
		return ""
	}
	if postgresURL.MatchString(name) {
		return "postgresql://$(PGUSER):$(PGPASSWORD)@$(PGHOST):$(PGPORT)/$(PGDATABASE)"
	}
	match := postgresVariable.FindStringSubmatch(name)
	if match == nil {
		return ""
	}
	switch match[1] {
	case "HOST", "HOSTNAME", "SERVER":
		return "$(PGHOST)"
	case "PORT":
		return "$(PGPORT)"
	case "USER", "USERNAME":
		return "$(PGUSER)"
	case "PASS", "PASSWORD", "PASSWD":
		return "$(PGPASSWORD)"
	}
	return "$(PGDATABASE)"
}

// Variables of libraries such as Auth.js, which read them without a word of it in the application's sources, and
// variables for a secret of the application's own: any value will do if it is random.
var (
	ofLibrary = regexp.MustCompile(`^(NEXT|BETTER_)?AUTH_(URL|SECRET|TRUST_HOST)$`)
	ownSecret = regexp.MustCompile(
		`^((NEXT|BETTER_)?AUTH|JWT|SESSION|COOKIE|APP|(ACCESS_|REFRESH_)?TOKEN)_SECRET(_KEY)?$|` +
			`^((DJANGO|FLASK)_)?SECRET(_KEY)?(_BASE)?$`,
	)
)

// connect sets the variables by which a service finds its databases, and notes those that the user has to set.
func (f *Found) connect(s *Service) {
	var uses []use
	switch {
	case s.module == nil:
		uses = f.tree.documented(f.relative(s.Path))
	case s.module.kind == project.KindSpringBoot:
		uses = slices.Concat(f.connectSpring(s), s.module.scan.uses)
	default:
		uses = s.module.scan.uses
	}
	var missing []use
	examples, file := f.tree.examples(f.relative(s.Path))
	for _, name := range slices.Sorted(maps.Keys(examples)) {
		if ofLibrary.MatchString(name) {
			uses = append(uses, use{name: name, place: place{File: path.Join(f.relative(s.Path), file)}})
		}
	}
	for _, u := range uses {
		example := examples[u.name]
		_, hasURL := examples["DATABASE_URL"]
		_, isExample := examples[u.name]
		switch value := connection(u.name); {
		case hasURL && !isExample && postgresVariable.MatchString(u.name): // an app can refuse the URL beside its parts
		case value != "" && slices.Contains(s.DependsOn, "postgres"):
			s.Env[u.name] = value
		case given.MatchString(u.name):
		case example != "":
			s.Env[u.name], s.Origins["env"] = example, "some are examples from "+file
		case ownSecret.MatchString(u.name) && s.Env[u.name] == "":
			key := naming.KeySessionSecret
			if u.name == naming.KeyJWTSecret {
				key = u.name
			}
			if u.name != key {
				s.Env[u.name] = "$(" + key + ")"
			}
			if !slices.Contains(s.Secrets, key) {
				s.Secrets = append(s.Secrets, key)
			}
			s.Origins["secrets"] = "random values"
		default:
			missing = append(missing, u)
		}
	}
	f.Notes = append(f.Notes, unsetNote(s.Name, missing, s.Env)...)
	rest := slices.DeleteFunc(sortedKeys(examples), func(name string) bool {
		return given.MatchString(name) || provided.MatchString(name) || s.Env[name] != "" ||
			slices.Contains(s.Secrets, name) || slices.ContainsFunc(missing, func(u use) bool { return u.name == name })
	})
	if len(rest) > 0 {
		f.Notes = append(f.Notes, project.Note{File: path.Join(f.relative(s.Path), file),
			Text: s.Name + " does not get these variables of the example: " + shorten(rest)})
	}
}

// exampleFiles are the usual names of a file with examples of all variables.
var exampleFiles = []string{".env.example", ".env.sample", ".env.template"}

// examples returns the variables of the example file in a folder, with its name.
func (t *tree) examples(folder string) (values map[string]string, file string) {
	for _, name := range exampleFiles {
		if !slices.Contains(t.folders[folder], name) {
			continue
		}
		var err error
		values, file := map[string]string{}, path.Join(folder, name)
		t.limited(file, func(b *budget.Budget) { err = variables.Parse(b, t.read(file), values, variables.None) })
		if err == nil {
			return values, name
		}
	}
	return nil, ""
}

var exampleLine = regexp.MustCompile(`(?m)^(?:export\s+)?([A-Z][A-Z0-9_]+)=`)

// documented returns the connection variables that .env.example lists, for an application whose code is not searched.
func (t *tree) documented(folder string) []use {
	var uses []use
	for _, name := range exampleFiles {
		if !slices.Contains(t.folders[folder], name) {
			continue
		}
		file := path.Join(folder, name)
		content := t.read(file)
		for _, match := range exampleLine.FindAllStringSubmatchIndex(content, -1) {
			if variable := group(content, match, 1); connection(variable) != "" {
				uses = append(uses, use{variable, place{file, lineAt(content, match[0])}})
			}
		}
	}
	return uses
}

// connectSpring chooses the profile for PostgreSQL, and returns the variables that the configuration needs then.
func (f *Found) connectSpring(s *Service) []use {
	folder := s.module.folder
	if slices.Contains(s.DependsOn, "postgres") && !usesPostgres(f.tree.readSpring(folder, nil)) {
		if profile := f.tree.postgresProfile(folder); profile != "" {
			s.Env["SPRING_PROFILES_ACTIVE"] = profile
			s.Origins["env"] = "the configuration for PostgreSQL"
		}
	}
	return f.tree.readSpring(folder, s.Env).unset()
}

func usesPostgres(c springConfig) bool {
	return strings.Contains(c.get("spring.datasource.url").value+c.get("spring.r2dbc.url").value, "postgresql")
}

var profileFile = regexp.MustCompile(`^application-(.+)\.(?:ya?ml|properties)$`)

// postgresProfile returns the profile whose configuration has a data source for PostgreSQL. One for production is the
// last choice.
func (t *tree) postgresProfile(module string) string {
	var profiles []string
	for _, name := range t.folders[path.Join(module, "src/main/resources")] {
		match := profileFile.FindStringSubmatch(name)
		if match == nil || match[1] == "test" {
			continue
		}
		if usesPostgres(t.readSpring(module, map[string]string{"SPRING_PROFILES_ACTIVE": match[1]})) {
			profiles = append(profiles, match[1])
		}
	}
	slices.SortStableFunc(profiles, func(a, b string) int { return production(a) - production(b) })
	if len(profiles) == 0 {
		return ""
	}
	return profiles[0]
}

func production(profile string) int {
	if strings.HasPrefix(profile, "prod") {
		return 1
	}
	return 0
}
