package cli

import (
	"context"
	"os"
	"os/exec"

	"github.com/paws360/pawskind/internal/command/db/shell"
	"github.com/paws360/pawskind/internal/problem"
)

// Psql runs psql on the PostgreSQL leader, as the project's user or as superuser.
func (a *App) Psql(ctx context.Context, superuser bool, args []string) error {
	return a.run(shell.Psql(ctx, a.Workspace, superuser, args))
}

// RedisCLI runs redis-cli on the Redis master, as the apps' user.
func (a *App) RedisCLI(ctx context.Context, args []string) error {
	return a.run(shell.RedisCLI(ctx, a.Workspace, args))
}

// Etcdctl runs etcdctl on the first etcd member.
func (a *App) Etcdctl(ctx context.Context, args []string) error {
	return a.run(shell.Etcdctl(ctx, a.Workspace, args))
}

// run runs a command with this terminal.
func (ui *UI) run(command *exec.Cmd, err error) error {
	if err != nil {
		return err
	}
	command.Stdin, command.Stdout, command.Stderr = os.Stdin, ui.Out, ui.Err
	return problem.StatusOf(command.Run())
}
