package patroni

import (
	"context"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/paws360/pawskind/internal/naming"
)

// Running are the settings of a running member's PostgreSQL, in PostgreSQL's own notation.
type Running struct {
	Name     string
	Settings map[string]string
	// Database are the encoding, the collation and its provider of the applications' database.
	Encoding, Collation, Provider string
	// Extensions are the installed extensions with their versions.
	Extensions map[string]string
}

const (
	settingsQuery = `SELECT name, current_setting(name) FROM pg_settings WHERE name = ANY($1)`
	// PostgreSQL 14 has no column datlocprovider.
	databaseQuery = `SELECT pg_encoding_to_char(encoding), datcollate,
  CASE to_jsonb(d)->>'datlocprovider' WHEN 'i' THEN 'icu' WHEN 'b' THEN 'builtin' ELSE 'libc' END
FROM pg_database d WHERE datname = current_database()`
	extensionQuery = `SELECT extname, extversion FROM pg_extension`
)

// RunningSettings fetches the named settings of all members, and what belongs to the applications' database. Members
// that do not answer are left out. It keeps the connections.
func (p *Prober) RunningSettings(
	ctx context.Context, namespace string, replicas int32, superuser, names []string, timeout time.Duration,
) []Running {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	answers := make([]*Running, replicas)
	var wg sync.WaitGroup
	for i := range answers {
		wg.Go(func() {
			answers[i] = p.runningSettings(ctx, namespace, naming.Member(naming.Postgres, int32(i)+1), superuser, names)
		})
	}
	wg.Wait()
	var list []Running
	for _, r := range answers {
		if r != nil {
			list = append(list, *r)
		}
	}
	return list
}

func (p *Prober) runningSettings(ctx context.Context, namespace, member string, superuser, names []string) *Running {
	server := server{p.Postgres(namespace, member), naming.Database}
	conn, err := p.connection(ctx, namespace, server, superuser)
	if err != nil {
		return nil
	}
	r := &Running{Name: member}
	if r.Settings, err = pairs(ctx, conn, settingsQuery, names); err == nil {
		if r.Extensions, err = pairs(ctx, conn, extensionQuery); err == nil {
			err = conn.QueryRow(ctx, databaseQuery).Scan(&r.Encoding, &r.Collation, &r.Provider)
		}
	}
	if err != nil {
		_ = conn.Close(context.WithoutCancel(ctx))
		return nil
	}
	p.keep(ctx, server, conn)
	return r
}

// pairs returns the rows of a query with two columns of text.
func pairs(ctx context.Context, conn *pgx.Conn, query string, args ...any) (map[string]string, error) {
	rows, err := conn.Query(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	found := map[string]string{}
	var name, value string
	_, err = pgx.ForEachRow(rows, []any{&name, &value}, func() error {
		found[name] = value
		return nil
	})
	return found, err
}
