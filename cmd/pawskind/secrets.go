package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) secrets() *cobra.Command {
	c := &cobra.Command{
		Use:   "secrets",
		Short: "Generate, check, rotate and show the project's secrets",
		Long: `The project's secrets are in .local/secrets.env, which only you can read and git
ignores. 'pawskind up' generates them.`,
		Args: arguments(cobra.NoArgs),
	}
	c.AddCommand(
		&cobra.Command{
			Use: "gen", Aliases: []string{"generate"}, Args: arguments(cobra.NoArgs),
			Short:   "Generate missing secrets; existing ones stay",
			Example: "  pawskind secrets gen",
			RunE:    r.with(func(_ *cobra.Command, app *cli.App, _ []string) error { return app.SecretsGen() }),
		},
		&cobra.Command{
			Use: "validate", Args: arguments(cobra.NoArgs),
			Short:   "Report missing and weak secrets",
			Example: "  pawskind secrets validate",
			RunE:    r.with(func(_ *cobra.Command, app *cli.App, _ []string) error { return app.SecretsValidate() }),
		},
		&cobra.Command{
			Use: "rotate [NAME...]", Args: arguments(cobra.ArbitraryArgs),
			Short: "Replace secrets while the stack runs: the named ones, or all",
			Long: `Replaces the named secrets, or all, while the stack runs. Old and new passwords both
work until no client uses the old ones. Databases do not restart and data does not
change; apps restart one pod at a time. If you interrupt the command, the operator
continues the rotation.`,
			Example:           "  pawskind secrets rotate\n  pawskind secrets rotate POSTGRES_APP_PASSWORD REDIS_PASSWORD",
			ValidArgsFunction: r.completeSecrets(false),
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.SecretsRotate(c.Context(), args)
			}),
		},
		&cobra.Command{
			Use: "show NAME", Args: arguments(cobra.ExactArgs(1)),
			Short:             "Print one secret; on a terminal it asks first",
			Example:           `  PGPASSWORD=$(pawskind secrets show POSTGRES_APP_PASSWORD) psql -h localhost -U paws360`,
			ValidArgsFunction: r.completeSecrets(true),
			RunE: r.with(
				func(_ *cobra.Command, app *cli.App, args []string) error { return app.SecretsShow(args[0]) },
			),
		},
	)
	return c
}

func (r *root) completeSecrets(own bool) cobra.CompletionFunc {
	return func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		app, err := r.app()
		if err != nil || own && len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		return app.SecretNames(own), cobra.ShellCompDirectiveNoFileComp
	}
}
