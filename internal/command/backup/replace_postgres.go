package backup

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/paws360/pawskind/internal/command/backup/pgtools"
	"github.com/paws360/pawskind/internal/command/db/databases"
)

// Prefixes of databases while a backup is restored: of the new data before it is in use, and of the replaced data.
const (
	working   = "pawskind~"
	prefixNew = working + "new~"
	prefixOld = working + "old~"
)

// workingName returns the name that a database has meanwhile. PostgreSQL would cut a long one.
func workingName(prefix, database string) string {
	hash := sha256.Sum256([]byte(database))
	return prefix + hex.EncodeToString(hash[:16])
}

// exchange returns the change that gives a filled database the name of the present one.
func (p *postgres) exchange(name string) change {
	fresh, old := workingName(prefixNew, name), workingName(prefixOld, name)
	return change{
		what: "the database " + name,
		apply: p.outside(name, func(ctx context.Context, admin *pgx.Conn) error {
			return databases.Exchange(ctx, admin, name, fresh, old)
		}),
		undo: p.outside(name, func(ctx context.Context, admin *pgx.Conn) error {
			unused, err := databases.Exists(ctx, admin, fresh)
			if err != nil || unused {
				return err
			}
			replaced, err := databases.Exists(ctx, admin, old)
			if err != nil {
				return err
			}
			if !replaced {
				return databases.Rename(ctx, admin, name, fresh)
			}
			return databases.Exchange(ctx, admin, name, old, fresh)
		}),
	}
}

// outside returns a function that calls do with a connection to another database than this one.
func (p *postgres) outside(name string, do func(context.Context, *pgx.Conn) error) func(context.Context) error {
	other := "postgres"
	if name == other {
		other = "template1"
	}
	return func(ctx context.Context) error {
		admin, err := p.Connect(ctx, other)
		if err != nil {
			return err
		}
		defer func() { _ = admin.Close(ctx) }()
		return do(ctx, admin)
	}
}

// dropSubscriptions lets PostgreSQL drop a database. It asks no publisher, whose slots a restored subscription uses.
const dropSubscriptions = `SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname),
  format('ALTER SUBSCRIPTION %I SET (slot_name = NONE)', subname), format('DROP SUBSCRIPTION %I', subname)
FROM pg_subscription s JOIN pg_database d ON d.oid = subdbid WHERE datname = current_database() \gexec`

// clean deletes what only a restore needs, also after a killed command.
func (p *postgres) clean(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx)
	type database struct {
		Name       string
		Subscribes bool
	}
	list, err := pgtools.Query[database](ctx, p.Server, "postgres", `SELECT json_build_object('name', datname,
		'subscribes', oid IN (SELECT subdbid FROM pg_subscription))
		FROM pg_database WHERE starts_with(datname, '`+working+`')`)
	var drops []string
	for _, d := range list {
		if d.Subscribes {
			_, failed := p.SQL(ctx, d.Name, dropSubscriptions)
			err = errors.Join(err, failed)
		}
		drops = append(drops, "ALTER DATABASE "+quote(d.Name)+" IS_TEMPLATE false",
			"DROP DATABASE "+quote(d.Name)+" WITH (FORCE)")
	}
	if err == nil {
		_, err = p.SQL(ctx, "postgres", append(drops, "DROP ROLE IF EXISTS "+restorer)...) // it owned objects in them
	}
	return err
}

// discard deletes everything that a failed restore has created.
func (p *postgres) discard(ctx context.Context) error {
	var drops []string
	for _, role := range p.created {
		drops = append(drops, ifRolesExist("DROP OWNED BY "+role+"; DROP ROLE "+role))
	}
	err := p.clean(ctx)
	_, dropping := p.SQL(context.WithoutCancel(ctx), "postgres", drops...)
	return errors.Join(err, dropping)
}
