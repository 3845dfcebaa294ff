package cli

import (
	"context"
	"os"
	"os/exec"

	"github.com/paws360/pawskind/internal/command/db/migrations"
)

// Seed runs SQL files with test data, by default those that the apps name.
func (a *App) Seed(ctx context.Context, files []string) error {
	return migrations.Seed(ctx, a.Workspace, files, a.noteLoaded)
}

func (ui *UI) noteLoaded(file, database string) {
	ui.Done("Loaded %s into %s.", file, database)
}

// DatabaseReset replaces the project's database by a new one: with its init scripts, migrations and test data.
func (a *App) DatabaseReset(ctx context.Context) error {
	reset, err := migrations.NewReset(ctx, a.Workspace)
	if err != nil {
		return err
	}
	if err := a.ConfirmLoss("All data in the database " + reset.Name + " will be deleted. Continue?"); err != nil {
		return err
	}
	return reset.Run(ctx, migrations.Output{Applied: a.printApplied, Migrated: a.showMigrated, Loaded: a.noteLoaded})
}

// DatabaseRun runs a command with a new database of its own, and drops it afterwards.
func (a *App) DatabaseRun(ctx context.Context, app string, command []string) error {
	process := exec.Command(command[0], command[1:]...)
	process.Stdin, process.Stdout, process.Stderr = os.Stdin, a.Out, a.Err
	return migrations.Run(ctx, a.Workspace, app, process)
}
