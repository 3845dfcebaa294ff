package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) certs() *cobra.Command {
	c := &cobra.Command{
		Use: "certs", Args: arguments(cobra.NoArgs),
		Short: "List the certificates with expiry and issuer",
		Long: `Lists the certificates of the environment: when each expires, when the operator
renews it, and which CA signed it. Exit status 5 if one is invalid.`,
		Example: "  pawskind certs",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.Certs(c.Context()) }),
	}
	renew := &cobra.Command{
		Use: "renew [NAME...]", Args: arguments(cobra.ArbitraryArgs),
		Short:   "Renew certificates without a restart: the named ones, or all except the CA's",
		Example: "  pawskind certs renew\n  pawskind certs renew etcd-tls postgres-tls",
		ValidArgsFunction: func(c *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
			app, err := r.app()
			if err != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return app.Certificates(c.Context()), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.RenewCertificates(c.Context(), args)
		}),
	}
	var wait bool
	rotate := &cobra.Command{
		Use: "rotate-ca", Args: arguments(cobra.NoArgs),
		Short:   "Rotate the CA without interrupting clients",
		Example: "  pawskind certs rotate-ca",
		RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.RotateCA(c.Context(), wait) }),
	}
	rotate.Flags().BoolVar(&wait, "wait", true, "wait until the old CA is no longer trusted")
	ca := &cobra.Command{
		Use: "ca", Args: arguments(cobra.NoArgs),
		Short: "Print the CA certificate and write it to .local/ca.crt",
		Example: "  pawskind certs ca\n" +
			"  psql 'host=localhost user=paws360 dbname=paws360 sslmode=verify-full sslrootcert=.local/ca.crt'",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.CA(c.Context()) }),
	}
	c.AddCommand(renew, rotate, ca)
	return c
}
