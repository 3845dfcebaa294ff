package render

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/member/serverimage"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// ServerNotes says where the servers differ from those that the project's files name, with the data in a folder.
func ServerNotes(c *project.Config, data string) (notes []project.Note) {
	env, err := Environment(c, data)
	if err != nil {
		return nil // the command reports that
	}
	postgres, redis := PlanServers(c, env, data)
	var texts []string
	if db := c.Stack.Postgres; db != nil && db.Service != "" && env.Spec.Postgres.Image == "" {
		texts = append(texts, postgresNote(db, postgres, SpecVersion(c)), localeNote(db, env.Spec.Postgres, postgres))
	}
	if db := c.Stack.Redis; db != nil && db.Service != "" && env.Spec.Redis.Image == "" {
		texts = append(texts, redisNote(db, redis))
	}
	for _, text := range texts {
		if text != "" {
			notes = append(notes, project.Note{Text: text})
		}
	}
	return notes
}

// postgresNote returns how PostgreSQL differs, or "". set is its version in pawskind.yaml.
func postgresNote(db *project.Database, p ServerPlan, set string) string {
	runs, nearest := p.Packages.Version, PostgresVersion(db.Version)
	differs := fmt.Sprintf("%s is PostgreSQL %s, not %s", db.Service, runs, db.Version)
	_, packaged := p.Saved.packages()
	lacks := db.Server.Needs
	if db.Server.Vector && !p.Packages.HasVector() {
		lacks = "pgvector"
	}
	switch {
	case db.Version == "" && db.Server.Image == nil && p.Version == "":
		return fmt.Sprintf("%s names no version, so it is PostgreSQL %s. To choose one, add to %s: "+
			"spec: {postgres: {version: %q}}", db.Service, runs, project.File, runs)
	case db.Version != "" && p.Saved != nil && runs != nearest && (set == "" || nearest > runs):
		major, _ := strconv.Atoi(nearest)
		return fmt.Sprintf("%s: its data keeps its version. To change that: %s", differs, ChangeCommand(*p.Saved, major))
	case db.Version != "" && runs != db.Version && (set != "" || runs != nearest):
		return fmt.Sprintf("%s, because of spec.postgres.version. To run the project's image, name %s in its tag",
			differs, runs)
	case db.Version != "" && runs != db.Version:
		all := images.PostgresVersions()
		return fmt.Sprintf("%s: only %s to %s can be highly available. To run %s as one server: databases: {%s: image}",
			differs, all[0], all[len(all)-1], db.Version, db.Service)
	case packaged && lacks != "":
		return fmt.Sprintf("%s lacks %s: its data was created with pawskind's packages. To move it to %s: "+
			"pawskind upgrade postgres --image", db.Service, lacks, db.Server.Source)
	}
	return ""
}

// ChangeCommand returns the command that takes a database from the server of its data to the project's, which has a
// major version. An older PostgreSQL cannot read the dump of a newer one.
func ChangeCommand(saved Server, major int) string {
	switch {
	case saved.Facts.Product != serverimage.PostgreSQL:
		return "pawskind upgrade redis"
	case major < saved.Facts.Major():
		return "pawskind reset, which deletes the data"
	case major > saved.Facts.Major():
		return fmt.Sprint("pawskind upgrade postgres ", major)
	}
	return "pawskind upgrade postgres --image"
}

// localeNote says that existing data is sorted in another way than the project asks for, or returns "".
func localeNote(db *project.Database, spec v1alpha1.PostgresSpec, p ServerPlan) string {
	asked := patroni.Locale(v1alpha1.PostgresSpec{Locale: db.Locale})
	if p.Saved == nil || patroni.Locale(spec) == asked {
		return ""
	}
	return fmt.Sprintf("%s sorts texts by %s, not by %s: its data keeps its sort order. To start with new data: "+
		"pawskind reset", db.Service, patroni.Locale(spec), asked)
}

// redisNote returns how Redis differs, or "".
func redisNote(db *project.Database, p ServerPlan) string {
	asked, runs := db.Server.Product, p.Packages.Product
	major, unknown := strconv.Atoi(db.Version)
	if unknown == nil {
		asked += " " + db.Version
	}
	if p.Saved == nil {
		if unknown == nil && major < serverimage.OldestRedis {
			return tooOldRedis(db, runs+" "+p.Packages.Version, asked)
		}
		return ""
	}
	has := p.Saved.Facts
	runs = fmt.Sprintf("%s %d", has.Product, has.Major())
	_, packaged := p.Saved.packages()
	const change = "To change that: pawskind upgrade redis"
	switch {
	case has.Product != db.Server.Product || unknown == nil && has.Major() != max(major, serverimage.OldestRedis):
		return fmt.Sprintf("%s is %s, not %s: its data keeps its server. %s", db.Service, runs, asked, change)
	case unknown == nil && major < serverimage.OldestRedis:
		return tooOldRedis(db, runs, asked)
	case packaged && strings.Contains(db.Server.Release, ".") &&
		images.RedisPackages(has.Product, db.Server.Release) != p.Packages:
		return fmt.Sprintf("%s is %s, not %s: its data keeps its server. %s", db.Service, p.Title(),
			db.Server.Release, change)
	case packaged && (db.Server.Needs != "" || db.Server.Bundled):
		return fmt.Sprintf("%s lacks %s: its data was created with pawskind's packages. %s", db.Service,
			cmp.Or(db.Server.Needs, "the modules of "+db.Server.Source+", such as JSON and search"), change)
	}
	return ""
}

func tooOldRedis(db *project.Database, runs, asked string) string {
	return fmt.Sprintf("%s is %s, not %s: older ones cannot be highly available. To run %[3]s as one server: "+
		"databases: {%[1]s: image}", db.Service, runs, asked)
}
