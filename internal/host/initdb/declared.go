package initdb

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// Declared are the SQL files that pawskind.yaml names as initScripts. They run once, in a database without tables.
type Declared struct {
	config *project.Config
	engine *engine.Engine
	Files  []string
}

// Pending returns the declared files if this data has not seen them, or nil.
func Pending(config *project.Config, e *engine.Engine) (*Declared, error) {
	d := AllDeclared(config, e)
	if d == nil {
		return nil, nil
	}
	seen, err := confined.ReadOwn(d.record())
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, problem.New(problem.FileFailed, "cannot read %s", d.record()).Because(err)
	}
	if string(seen) == d.names() {
		return nil, nil
	}
	return d, nil
}

// AllDeclared returns the declared files, or nil if there are none.
func AllDeclared(config *project.Config, e *engine.Engine) *Declared {
	d := &Declared{config: config, engine: e}
	for _, app := range config.Stack.Apps {
		for _, file := range app.InitScripts {
			if !slices.Contains(d.Files, file) {
				d.Files = append(d.Files, file)
			}
		}
	}
	if len(d.Files) == 0 {
		return nil
	}
	return d
}

func (d *Declared) record() string {
	return filepath.Join(d.config.ClusterData(), "declared-scripts.txt")
}

func (d *Declared) names() (text string) {
	for _, file := range d.Files {
		name, _ := filepath.Rel(d.config.Root, file) // both are absolute
		text += name + "\n"
	}
	return text
}

// unfinished is the record while the files run.
const unfinished = "unfinished\n"

// Run runs the files on the leader as the project's user. If the database has tables, it returns why it has not.
func (d *Declared) Run(ctx context.Context, leader string, show func(script string)) (notRun string, err error) {
	tables, err := HasTables(ctx, d.config, d.engine, leader)
	if err != nil {
		return "", problem.New(problem.InitScriptFailed, "cannot list the tables on %s", leader).Because(err)
	}
	if seen, _ := confined.ReadOwn(d.record()); tables && string(seen) == unfinished { // Pending reports an error
		return "WARNING: initScripts have not finished, so tables or rows are missing", nil
	}
	if tables {
		return "initScripts were not run, because the database already has tables", d.write(d.names())
	}
	if err := d.write(unfinished); err != nil {
		return "", err
	}
	for _, file := range d.Files {
		show(filepath.Base(file))
		text, err := confined.ReadData(file)
		if err == nil {
			err = psql(ctx, d.config, d.engine, leader, engine.Process{In: bytes.NewReader(text), Out: io.Discard})
		}
		if err != nil {
			return "", problem.New(problem.InitScriptFailed, "the script %s failed", project.Relative(file)).Because(err).
				Do("Correct it. Then run pawskind up, and pawskind db reset")
		}
	}
	return "", d.write(d.names())
}

func (d *Declared) write(record string) error {
	if err := confined.WriteFile(d.record(), []byte(record), 0o600); err != nil {
		return problem.New(problem.FileFailed, "cannot write %s", d.record()).Because(err)
	}
	return nil
}

// anyTable finds a table that belongs neither to PostgreSQL nor to an extension.
const anyTable = `SELECT 'yes' FROM pg_class c WHERE relkind IN ('r', 'p') AND oid >= 16384
AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = c.oid AND deptype = 'e') LIMIT 1`

// HasTables reports whether the project's database has a table.
func HasTables(ctx context.Context, config *project.Config, e *engine.Engine, leader string) (bool, error) {
	var out bytes.Buffer
	err := psql(ctx, config, e, leader, engine.Process{In: strings.NewReader(anyTable), Out: &out})
	return strings.Contains(out.String(), "yes"), err
}

// psql runs its input in the project's database, with the role of the project's user.
func psql(ctx context.Context, config *project.Config, e *engine.Engine, leader string, p engine.Process) error {
	user, database := naming.DatabaseUser, naming.Database
	if db := config.Stack.Postgres; db != nil && db.User != "" {
		user, database = db.User, cmp.Or(db.Name, db.User)
	}
	p.Target = cluster.Pod{Cluster: config.Name, Namespace: config.Namespace, Name: leader}
	return e.Exec(ctx, p, "env", "PGOPTIONS=-c role="+user, "PGDATABASE="+database, "psql", "--host="+patroni.SocketDir,
		"--username="+patroni.Superuser, "-AtqX", "--set=ON_ERROR_STOP=1", "--file=-")
}
