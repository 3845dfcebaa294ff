package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) snapshot() *cobra.Command {
	c := &cobra.Command{
		Use: "snapshot", Args: arguments(cobra.NoArgs), Short: "Save the data of all databases, and go back to it",
		Long: `A snapshot is the state of PostgreSQL, etcd and Redis at one instant. The stack runs on
while it is saved. Snapshots stay when the cluster or its data is deleted.`,
	}
	names := func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
		app, err := r.app()
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		return app.SnapshotNames(), cobra.ShellCompDirectiveNoFileComp
	}
	var remove bool
	hook := &cobra.Command{
		Use: "install-hook", Args: arguments(cobra.NoArgs),
		Short: "Install a git hook that gives each branch its own data",
		Long: `Installs a git hook. When you change the branch, the databases go back to the data that this branch had
last. A new branch begins with a copy of the present data.`,
		Example: "  pawskind snapshot install-hook",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			return app.SnapshotInstallHook(c.Context(), remove)
		}),
	}
	hook.Flags().BoolVar(&remove, "remove", false, "remove the hook")
	first := func(args []string) string { return append(args, "")[0] }
	c.AddCommand(
		&cobra.Command{
			Use: "save [NAME]", Args: arguments(cobra.MaximumNArgs(1)), Short: "Save the present data",
			Example: "  pawskind snapshot save before-import",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.SnapshotSave(c.Context(), first(args))
			}),
		},
		&cobra.Command{
			Use: "restore [NAME]", Args: arguments(cobra.MaximumNArgs(1)), ValidArgsFunction: names,
			Short: "Go back to a snapshot, by default the newest",
			Long: `Replaces the data of all databases. The apps run on meanwhile. The present data is kept as another
snapshot: 'pawskind snapshot undo' goes back to it.

If the snapshot has other secrets or other members than the running cluster, a new cluster is created.`,
			Example: "  pawskind snapshot restore before-import",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.SnapshotRestore(c.Context(), first(args))
			}),
		},
		&cobra.Command{
			Use: "undo", Args: arguments(cobra.NoArgs), Short: "Put back the data that the last restore has replaced",
			Example: "  pawskind snapshot undo",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.SnapshotUndo(c.Context()) }),
		},
		hook,
		&cobra.Command{
			Use: "switch", Args: arguments(cobra.NoArgs), Hidden: true, Short: "What the git hook runs",
			RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.SnapshotSwitch(c.Context()) }),
		},
		&cobra.Command{
			Use: "list", Aliases: []string{"ls"}, Args: arguments(cobra.NoArgs), Short: "List the snapshots",
			Example: "  pawskind snapshot list",
			RunE:    r.with(func(_ *cobra.Command, app *cli.App, _ []string) error { return app.SnapshotList() }),
		},
		&cobra.Command{
			Use: "delete NAME...", Args: arguments(cobra.MinimumNArgs(1)), ValidArgsFunction: names,
			Short:   "Delete snapshots",
			Example: "  pawskind snapshot delete before-import",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.SnapshotDelete(c.Context(), args)
			}),
		},
	)
	return c
}
