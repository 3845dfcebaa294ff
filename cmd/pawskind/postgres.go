package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

func (r *root) postgres() *cobra.Command {
	c := &cobra.Command{
		Use: "postgres", Args: arguments(cobra.NoArgs), Short: "Change the PostgreSQL leader, or copy a replica again",
	}
	c.AddCommand(r.switchover(), r.failover(), r.reinit())
	return c
}

func (r *root) switchover() *cobra.Command {
	var to string
	c := &cobra.Command{
		Use: "switchover", Args: arguments(cobra.NoArgs),
		Short: "Make another PostgreSQL member the leader without losing data",
		Example: `  pawskind postgres switchover
  pawskind postgres switchover --to patroni-2`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			return app.Operate(c.Context(), patroni.Switchover, to, "")
		}),
	}
	c.Flags().StringVar(&to, "to", "", "new leader (default: Patroni chooses)")
	return c
}

func (r *root) failover() *cobra.Command {
	var to, force string
	c := &cobra.Command{
		Use: "failover", Args: arguments(cobra.NoArgs),
		Short:   "Make a PostgreSQL member the leader when there is none",
		Example: "  pawskind postgres failover --to patroni-2",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			return app.Operate(c.Context(), patroni.Failover, to, force)
		}),
	}
	c.Flags().StringVar(&to, "to", "", "new leader")
	c.Flags().StringVar(&force, "force", "", "type "+patroni.ForcePhrase+" to accept that writes may be lost")
	return c
}

func (r *root) reinit() *cobra.Command {
	return &cobra.Command{
		Use: "reinit MEMBER", Args: arguments(cobra.ExactArgs(1)),
		Short:   "Delete the data of a PostgreSQL replica and copy it from the leader",
		Example: "  pawskind postgres reinit patroni-2",
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.Operate(c.Context(), patroni.Reinit, args[0], "")
		}),
	}
}
