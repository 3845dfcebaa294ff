package plan

import (
	"cmp"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
)

// describeServers names the servers that up would start, and notes where they differ from the project's. It keeps to
// the existing settings and data, if there are any.
func (p *Plan) describeServers(existing *project.Config) {
	settings := existing
	if settings.File == "" {
		settings = project.At(p.Draft.Root)
		settings.Name = p.Draft.Name
	}
	config := settings.With(p.Stack, nil)
	p.postgres, p.redis = "PostgreSQL", "Redis"
	if env, err := render.Environment(config, config.ClusterData()); err == nil { // otherwise up says what is wrong
		postgres, redis := render.PlanServers(config, env, config.ClusterData())
		p.postgres, p.redis = postgres.Title(), redis.Title()
	}
	p.Stack.Notes = append(p.Stack.Notes, render.ServerNotes(config, config.ClusterData())...)
}

// DatabaseRows returns a row of a table for each highly available database: its server, its kind and its host names.
func (p Plan) DatabaseRows() (rows [][]string) {
	add := func(title string, d *project.Database) {
		if d != nil {
			rows = append(rows, []string{title, "highly available", cmp.Or(FirstOf(d.Aliases), d.Service), ""})
		}
	}
	add(p.postgres, p.Stack.Postgres)
	add(p.redis, p.Stack.Redis)
	add("etcd", p.Stack.Etcd)
	return rows
}
