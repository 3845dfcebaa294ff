package patroni

import (
	"context"
	"errors"
	"fmt"
	"regexp"

	"github.com/jackc/pgx/v5"

	"github.com/paws360/pawskind/internal/naming"
)

// Login is a PostgreSQL role and its password.
type Login struct {
	Role, Password string
	// As is the role whose rights it gets and as which it acts; empty if it acts as itself. A role that acts as
	// another one is created if it is missing.
	As string
	// Create creates the role if it is missing.
	Create bool
}

// ServerLogins returns the logins that the servers themselves use: of the superuser and of the standbys.
func ServerLogins(superuser, replication string) []Login {
	return []Login{
		{Role: Superuser, Password: superuser},
		{Role: replicationUser, Password: replication},
		{Role: rewindUser, Password: replication},
	}
}

// SetLogins sets the passwords of the roles. Those that are right already are only read. Open sessions continue.
func (p *Prober) SetLogins(ctx context.Context, namespace, leader string, superuser []string, logins []Login) error {
	return p.administer(ctx, namespace, leader, superuser, func(conn *pgx.Conn) error {
		for _, login := range logins {
			if err := setLogin(ctx, conn, login); err != nil {
				return fmt.Errorf("set the password of PostgreSQL's role %s: %w", login.Role, withoutSettings(err))
			}
		}
		return nil
	})
}

// DisableLogin removes a role's password and its right to log in. It succeeds if there is no such role.
func (p *Prober) DisableLogin(ctx context.Context, namespace, leader string, superuser []string, role string) error {
	return p.administer(ctx, namespace, leader, superuser, func(conn *pgx.Conn) error {
		var enabled bool
		err := conn.QueryRow(ctx, "SELECT rolcanlogin OR rolpassword IS NOT NULL FROM pg_authid WHERE rolname = $1", role).
			Scan(&enabled)
		if errors.Is(err, pgx.ErrNoRows) || err == nil && !enabled {
			return nil
		}
		if err == nil {
			_, err = conn.Exec(ctx, "ALTER ROLE "+name(role)+" NOLOGIN PASSWORD NULL")
		}
		if err != nil {
			return fmt.Errorf("disable PostgreSQL's role %s: %w", role, withoutSettings(err))
		}
		return nil
	})
}

// administer runs a function with a connection to the leader as superuser.
func (p *Prober) administer(
	ctx context.Context,
	namespace, leader string,
	superuser []string,
	do func(*pgx.Conn) error,
) error {
	conn, err := p.connection(ctx, namespace, server{p.Postgres(namespace, leader), maintenance}, superuser)
	if err != nil {
		return fmt.Errorf("connect to PostgreSQL at %s: %w", leader, withoutSettings(err))
	}
	defer func() { _ = conn.Close(context.WithoutCancel(ctx)) }()
	return do(conn)
}

func setLogin(ctx context.Context, conn *pgx.Conn, login Login) error {
	var stored *string
	var canLogIn bool
	err := conn.QueryRow(ctx, "SELECT rolpassword, rolcanlogin FROM pg_authid WHERE rolname = $1", login.Role).
		Scan(&stored, &canLogIn)
	missing := errors.Is(err, pgx.ErrNoRows)
	switch {
	case missing && login.As == "" && !login.Create:
		return errors.New("the role does not exist")
	case err != nil && !missing:
		return err
	case canLogIn && stored != nil && matches(*stored, login.Password):
		return nil
	}
	fresh, err := newVerifier(login.Password)
	if err != nil {
		return err
	}
	statements, err := loginStatements(login, missing, fresh)
	if err != nil {
		return err
	}
	// One transaction, in which PostgreSQL logs no statement: they contain the verifier.
	return pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		for _, statement := range append([]string{
			"SET LOCAL log_statement = none",
			"SET LOCAL log_min_error_statement = panic",
			"SET LOCAL log_min_duration_statement = -1",
		}, statements...) {
			if _, err := tx.Exec(ctx, statement); err != nil {
				return err
			}
		}
		return nil
	})
}

// verifierForm matches verifiers, which need no escaping in a quoted string.
var verifierForm = regexp.MustCompile(`^SCRAM-SHA-256\$[0-9]+:[A-Za-z0-9+/=]+\$[A-Za-z0-9+/=]+:[A-Za-z0-9+/=]+$`)

// loginStatements returns the statements that set up a login. They contain the values, because PostgreSQL accepts no
// parameters in them.
func loginStatements(login Login, missing bool, verifier string) ([]string, error) {
	if !verifierForm.MatchString(verifier) {
		return nil, errors.New("not a SCRAM verifier")
	}
	var list []string
	if missing {
		list = append(list, "CREATE ROLE "+name(login.Role))
	}
	if login.As != "" {
		list = append(list,
			"GRANT "+name(login.As)+" TO "+name(login.Role),
			"ALTER ROLE "+name(login.Role)+" SET role TO "+name(login.As))
	}
	return append(list, "ALTER ROLE "+name(login.Role)+" LOGIN PASSWORD '"+verifier+"'"), nil
}

func name(role string) string { return pgx.Identifier{role}.Sanitize() }

// withoutSettings returns an error with the same text. pgx's errors contain the connection settings, with the password.
func withoutSettings(err error) error { return errors.New(reason(err)) }

// AppLogin returns the login of an application's user. It acts as the owner of the database.
func AppLogin(user, password string) Login {
	login := Login{Role: user, Password: password}
	if user != naming.DatabaseUser {
		login.As = naming.DatabaseUser
	}
	return login
}
