package patronipod

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/naming"
)

// labelTimeout is long, because nothing else sets the label of a leader while the operator is gone. Patroni ends the
// callback at its next call.
const labelTimeout = 10 * time.Minute

// Callback sets the role label of this pod, and drops the slots of a former leader. Patroni calls it with the action,
// the role and the cluster, and does not wait for it.
func Callback(ctx context.Context, arguments []string) error {
	if len(arguments) < 2 {
		return errors.New("usage: callback ACTION ROLE CLUSTER")
	}
	m, role := newMember(), labelOf(arguments[0], arguments[1])
	var woken sync.WaitGroup
	if role == naming.RolePrimary {
		_ = os.WriteFile(m.ledFile(), nil, 0o600)
		woken.Go(func() { m.wakeOthers(ctx) })
	}
	label := inpod.Label{Component: naming.Postgres, Pod: m.pod.Name, Role: role, Leading: naming.RolePrimary}
	err := inpod.NewKubernetes(m.pod).Set(ctx, label, labelTimeout)
	woken.Wait()
	if role == naming.RoleReplica && arguments[0] != "on_stop" {
		m.leaveSlots(ctx)
	}
	return err
}

// labelOf returns the label for Patroni's action and role. A server that stops leads no more.
func labelOf(action, role string) string {
	if action != "on_stop" && (role == "primary" || role == "master") {
		return naming.RolePrimary
	}
	return naming.RoleReplica
}

// wakeOthers wakes the standbys. One that lost the election finds the new leader only in its next HA loop, and the new
// leader's first commit waits for a standby.
func (m *member) wakeOthers(ctx context.Context) {
	var all sync.WaitGroup
	for _, address := range m.names.Peers(ctx, naming.ServicePatroni) {
		all.Go(func() { m.wake(ctx, naming.ServicePatroni+"."+m.pod.Namespace+".svc", address) })
	}
	all.Wait()
}

// Clone copies the leader's data for a new replica, then wakes the leader's HA loop: that loop creates the replica's
// slot, and would otherwise run only after up to loop_wait. Patroni calls it with --datadir, --connstring and more.
func Clone(ctx context.Context, arguments []string) error {
	folder, connection := option(arguments, "datadir"), option(arguments, "connstring")
	if folder == "" || connection == "" {
		return errors.New("usage: clone --datadir=FOLDER --connstring=CONNECTION")
	}
	if err := copyLeader(ctx, folder, connection); err != nil {
		return err
	}
	for _, word := range strings.Fields(connection) {
		if host, found := strings.CutPrefix(word, "host="); found {
			newMember().wake(ctx, host, "")
		}
	}
	return nil
}

// copyLeader fills a missing or empty folder by renaming a complete copy. Patroni would neither start nor replace a
// copy that the end of its pod has interrupted.
func copyLeader(ctx context.Context, folder, connection string) error {
	partial := folder + ".partial"
	if err := os.RemoveAll(partial); err != nil {
		return fmt.Errorf("delete an interrupted copy: %w", err)
	}
	defer func() { _ = os.RemoveAll(partial) }()
	if err := run(exec.CommandContext(ctx, "pg_basebackup", "--pgdata="+partial, "--dbname="+connection,
		"--wal-method=stream", "--checkpoint=fast", "--no-sync", "--no-password")); err != nil {
		return err
	}
	if err := run(exec.CommandContext(ctx, "sync", "-f", partial)); err != nil {
		return err
	}
	if err := syscall.Rename(partial, folder); err != nil { // os.Rename refuses to replace an empty folder
		return fmt.Errorf("rename the copy to %s: %w", folder, err)
	}
	return run(exec.CommandContext(ctx, "sync", filepath.Dir(folder)))
}

func option(arguments []string, name string) string {
	for _, argument := range arguments {
		if value, found := strings.CutPrefix(argument, "--"+name+"="); found {
			return value
		}
	}
	return ""
}

func run(command *exec.Cmd) error {
	command.Stdout, command.Stderr = os.Stdout, os.Stderr
	if err := command.Run(); err != nil {
		return fmt.Errorf("run %s: %w", command.Args[0], err)
	}
	return nil
}

// firstStatements create the application's role and database. The SET statements keep the password out of the log,
// also if a statement fails.
const firstStatements = `SET log_statement = none;
SET log_min_error_statement = panic;
SET log_min_duration_statement = -1;
CREATE ROLE :"user" LOGIN PASSWORD :'password';
CREATE DATABASE :"database" OWNER :"user";
REVOKE ALL ON DATABASE :"database" FROM PUBLIC;
`

// set returns the line that gives a variable of psql a value.
func set(name, value string) string {
	return `\set ` + name + " '" + strings.NewReplacer("'", "''", `\`, `\\`, "\n", `\n`, "\r", `\r`).Replace(value) + "'\n"
}

// PostBootstrap fills a new cluster. Patroni calls it with the superuser's connection string.
func PostBootstrap(ctx context.Context, arguments []string) error {
	if len(arguments) != 1 {
		return errors.New("usage: post-bootstrap CONNECTION")
	}
	m := newMember()
	psql := exec.CommandContext(ctx, "psql", arguments[0], "--no-psqlrc", "--quiet", "--set", "ON_ERROR_STOP=1")
	// The password is no argument, because every process can read arguments. psql 14 has no \getenv.
	psql.Stdin = strings.NewReader(set("database", os.Getenv("APP_DATABASE")) + set("user", os.Getenv("APP_USER")) +
		set("password", m.secrets.Get(naming.KeyDatabasePassword)) + firstStatements)
	if err := run(psql); err != nil {
		return err
	}
	// initdb ran with no-sync. The files are written to disk now, in the background while the cluster starts.
	return exec.Command("sync", "-f", m.data).Start()
}
