package render

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// Keys of the environment's Secret with the passwords of a Compose file.
const (
	keyCompose         = "COMPOSE_"
	keyComposePostgres = keyCompose + "POSTGRES_PASSWORD"
	keyComposeRedis    = keyCompose + "REDIS_PASSWORD"
	keyComposeSentinel = keyCompose + "SENTINEL_PASSWORD"
)

// addDatabases gives the databases the host names, logins and settings that the apps expect.
func addDatabases(env *v1alpha1.PawsEnvironment, stack project.Stack) {
	if db := stack.Postgres; db != nil {
		spec := &env.Spec.Postgres
		spec.Aliases, spec.Parameters = db.Aliases, postgresParameters(db.Parameters)
		spec.Locale = cmp.Or(spec.Locale, db.Locale)
		if spec.Version == "" {
			spec.Version = PostgresVersion(db.Version)
		}
		if db.User != "" {
			spec.Access = "password"
		}
		if db.Trust {
			spec.Access = "trust"
		}
		for _, login := range logins(db) {
			spec.Users = append(spec.Users, v1alpha1.PostgresUserSpec{
				Name: login.User, Database: login.Name, Databases: login.more, PasswordKey: login.key, Plaintext: true,
				Superuser: login.Official,
			})
		}
	}
	if db := stack.Redis; db != nil {
		env.Spec.Redis.Aliases, env.Spec.Redis.Parameters = db.Aliases, redisParameters(db.Parameters)
		env.Spec.Redis.DefaultUser = &v1alpha1.RedisDefaultUserSpec{}
		if db.Password != "" {
			env.Spec.Redis.DefaultUser.PasswordKey = keyComposeRedis
		}
		if db.Sentinel != nil {
			env.Spec.Redis.MasterName = db.Sentinel.MasterName
			env.Spec.Redis.SentinelDefaultUser = &v1alpha1.RedisDefaultUserSpec{}
			if db.Sentinel.Password != "" {
				env.Spec.Redis.SentinelDefaultUser.PasswordKey = keyComposeSentinel
			}
		}
	}
	for _, r := range stack.Routes {
		if !slices.ContainsFunc(env.Spec.Routes, func(own v1alpha1.RouteSpec) bool { return own.Name == r.Name }) {
			env.Spec.Routes = append(env.Spec.Routes, routeSpec(r))
		}
	}
}

func routeSpec(r project.Route) v1alpha1.RouteSpec {
	spec := v1alpha1.RouteSpec{Name: r.Name, Aliases: r.Aliases}
	for _, p := range r.Ports {
		port := v1alpha1.RoutePortSpec{Port: int32(p.Port), To: v1alpha1.RouteTarget(p.To)}
		if p.HostPort != 0 {
			port.Expose = &v1alpha1.ExposeSpec{NodePort: cluster.NodePort(p.HostPort)}
		}
		spec.Ports = append(spec.Ports, port)
	}
	return spec
}

// login is a user of the project's files with the key of its password.
type login struct {
	project.Login
	key string
	// more are databases of other servers that the user has, too.
	more []string
}

// logins returns the users of all PostgreSQL servers that the cluster replaces. One without a password gets that of the
// superuser.
func logins(db *project.Database) []login {
	var list []login
	for i, l := range db.Logins() {
		if first := slices.IndexFunc(list, func(other login) bool { return other.User == l.User }); first >= 0 {
			if l.Name != list[first].Name && !slices.Contains(list[first].more, l.Name) {
				list[first].more = append(list[first].more, l.Name)
			}
			continue
		}
		one := login{Login: l, key: keyComposePostgres}
		if i > 0 {
			one.key = fmt.Sprintf("%s_%d", keyComposePostgres, i+1)
		}
		if l.Password == "" && !db.Trust {
			one.key = naming.KeyPostgresPassword
		}
		list = append(list, one)
	}
	return list
}

// PostgresVersion returns the version that runs in place of the wanted one: the next newer one that there is. Without a
// wanted version, it is empty.
func PostgresVersion(wanted string) string {
	major, _, _ := strings.Cut(wanted, ".")
	number, err := strconv.Atoi(major)
	if err != nil {
		return ""
	}
	supported := images.PostgresVersions()
	for _, version := range supported {
		if n, _ := strconv.Atoi(version); n >= number {
			return version
		}
	}
	return supported[len(supported)-1]
}

// postgresParameters returns the settings of a Compose file that the environment's PostgreSQL takes over.
func postgresParameters(wanted map[string]string) map[string]string {
	kept := maps.Clone(wanted)
	maps.DeleteFunc(kept, project.IsManagedParameter)
	if len(kept) == 0 {
		return nil
	}
	for _, name := range tooLow(kept) {
		kept[name] = strconv.Itoa(patroni.Minimums[name])
	}
	return kept
}

// tooLow returns the settings that are lower than Patroni can apply.
func tooLow(parameters map[string]string) []string {
	var names []string
	for name, minimum := range patroni.Minimums {
		if value, err := strconv.Atoi(parameters[name]); err == nil && value < minimum {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// redisParameters returns the settings of a Compose file that the environment's Redis takes over.
func redisParameters(wanted map[string]string) v1alpha1.RedisParametersSpec {
	databases, _ := strconv.ParseInt(wanted["databases"], 10, 32)
	return v1alpha1.RedisParametersSpec{
		Databases: int32(databases), NotifyKeyspaceEvents: wanted["notify-keyspace-events"],
		MaxmemoryPolicy: wanted["maxmemory-policy"],
	}
}

// ComposePasswords returns the passwords of the Compose file by their keys in the environment's Secret. The users
// postgres and paws360 exist in every environment, so their passwords replace those of the secrets file.
func ComposePasswords(stack project.Stack) map[string]string {
	passwords := map[string]string{}
	if stack.Postgres != nil {
		builtIn := map[string]string{
			patroni.Superuser: naming.KeyPostgresPassword, naming.DatabaseUser: naming.KeyDatabasePassword,
		}
		for _, l := range logins(stack.Postgres) {
			if l.Password != "" {
				passwords[cmp.Or(builtIn[l.User], l.key)] = l.Password
			}
		}
	}
	if db := stack.Redis; db != nil && db.Password != "" {
		passwords[keyComposeRedis] = db.Password
	}
	if db := stack.Redis; db != nil && db.Sentinel != nil && db.Sentinel.Password != "" {
		passwords[keyComposeSentinel] = db.Sentinel.Password
	}
	return passwords
}

// Notes returns what a user should know of the databases of a stack.
func Notes(stack project.Stack) []project.Note {
	var notes []project.Note
	if db := stack.Postgres; db != nil && db.Service != "" {
		for _, name := range tooLow(db.Parameters) {
			notes = append(notes, project.Note{Text: fmt.Sprintf(
				"%s has %s = %d in the environment, not %s: Patroni applies no lower value",
				db.Service, name, patroni.Minimums[name], db.Parameters[name],
			)})
		}
		kept := postgresParameters(db.Parameters)
		if dropped := slices.DeleteFunc(slices.Sorted(maps.Keys(db.Parameters)), func(name string) bool {
			_, applies := kept[name]
			return applies || name == "listen_addresses"
		}); len(dropped) > 0 {
			notes = append(notes, project.Note{Text: fmt.Sprintf(
				"These settings of %s do not apply, because the operator sets them: %s", db.Service, strings.Join(dropped, ", "),
			)})
		}
		notes = append(notes, loginNotes(stack)...)
	}
	return notes
}

// loginNotes names the added apps that miss the database of the Compose file, because it has no password. They keep the
// environment's own database, which can have their data.
func loginNotes(stack project.Stack) (notes []project.Note) {
	db := stack.Postgres
	for _, a := range stack.Apps {
		chosen := a.Env["PGDATABASE"]+a.Env["DATABASE_URL"]+a.Env["SPRING_DATASOURCE_URL"] != ""
		if a.Container != nil || !slices.Contains(a.DependsOn, naming.Postgres) || usesLogin(a, stack) || !db.Trust ||
			db.Name == naming.Database || chosen {
			continue
		}
		variables := fmt.Sprintf("PGUSER: %s, PGDATABASE: %s", db.User, db.Name)
		if usesJDBC(a) {
			variables += fmt.Sprintf(", DATABASE_USERNAME: %s, DATABASE_URL: 'jdbc:postgresql://%s:%d/%s'", db.User,
				naming.ServicePatroniLeader, naming.PortPostgres, db.Name)
		}
		notes = append(notes, project.Note{Text: fmt.Sprintf("%s gets the database %s, not %s of %s. To change that, "+
			"give it env: {%s}", a.Name, naming.Database, db.Name, db.Service, variables)})
	}
	return notes
}
