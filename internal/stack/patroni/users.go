package patroni

import (
	"context"
	"errors"
	"fmt"

	"github.com/jackc/pgx/v5"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// User is a login of spec.postgres.users with its password.
type User struct {
	v1alpha1.PostgresUserSpec
	Password string
}

// builtIn reports whether the role exists in every cluster, with a password that the operator manages.
func builtIn(role string) bool { return role == Superuser || role == naming.DatabaseUser }

// EnsureUsers creates missing logins and databases, and sets changed passwords.
func (p *Prober) EnsureUsers(ctx context.Context, namespace, leader string, superuser []string, users []User) error {
	return p.administer(ctx, namespace, leader, superuser, func(conn *pgx.Conn) error {
		for _, u := range users {
			if !builtIn(u.Name) {
				if err := setLogin(ctx, conn, Login{Role: u.Name, Password: u.Password, Create: true}); err != nil {
					return fmt.Errorf("create PostgreSQL's role %s: %w", u.Name, withoutSettings(err))
				}
			}
			if u.Superuser && u.Name != Superuser {
				if _, err := conn.Exec(ctx, "ALTER ROLE "+name(u.Name)+" SUPERUSER"); err != nil {
					return fmt.Errorf("make PostgreSQL's role %s a superuser: %w", u.Name, withoutSettings(err))
				}
			}
			for _, database := range append([]string{u.Database}, u.Databases...) {
				if err := ensureDatabase(ctx, conn, database, u.Name); err != nil {
					return fmt.Errorf("create the database %s: %w", database, withoutSettings(err))
				}
			}
		}
		return nil
	})
}

func ensureDatabase(ctx context.Context, conn *pgx.Conn, database, owner string) error {
	if database == "" {
		return nil
	}
	var exists bool
	err := conn.QueryRow(ctx, "SELECT true FROM pg_database WHERE datname = $1", database).Scan(&exists)
	if !errors.Is(err, pgx.ErrNoRows) {
		return err
	}
	_, err = conn.Exec(ctx, "CREATE DATABASE "+name(database)+" OWNER "+name(owner))
	return err
}

// Access to all databases for all users, in v1alpha1.PostgresSpec.
const (
	accessPassword = "password"
	accessTrust    = "trust"
)

// RequireAuth returns the methods of login that a client should accept of the server, as libpq's require_auth.
func RequireAuth(spec v1alpha1.PostgresSpec) string {
	if spec.Access == accessTrust {
		return "scram-sha-256,none"
	}
	return "scram-sha-256"
}

// accessRules returns the lines of pg_hba.conf for connections that the environment allows besides those by password
// and TLS. The first line that matches a connection counts, so they come before the general one.
func accessRules(spec v1alpha1.PostgresSpec) []string {
	var rules []string
	switch spec.Access {
	case accessTrust:
		return []string{"local all all trust", "host all all all trust"}
	case accessPassword:
		// The official image trusts its socket, too. Only processes in the pod reach it.
		return []string{"local all all trust", "hostnossl all all all scram-sha-256"}
	}
	for _, u := range spec.Users {
		if u.Plaintext {
			rules = append(rules, fmt.Sprintf("hostnossl all %q all scram-sha-256", u.Name))
		}
	}
	return rules
}
