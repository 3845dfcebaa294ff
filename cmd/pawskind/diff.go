package main

import (
	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/diff/comparison"
	"github.com/paws360/pawskind/internal/stack/parity"
)

// formats is the annotation of commands with more output formats than text, json and yaml.
const formats = "formats"

func (r *root) diff() *cobra.Command {
	var o cli.DiffOptions
	c := &cobra.Command{
		Use: "diff [staging|production|PATH|CONTEXT]", Args: arguments(cobra.MaximumNArgs(1)),
		Short: "Compare the environment with staging or production",
		Long: `Compares versions, topology, settings, limits and variables with another environment,
and says what each difference leads to.

The target is read from what the project has: Compose and .env files, manifests,
kustomizations, Helm charts, Ansible, Terraform, or parity.lock.yaml. It can also be
the context of a cluster, as CONTEXT/NAMESPACE.

Modes: structural compares files, runtime the running members, semantic also the
results of drills.`,
		Example: `  pawskind diff staging
  pawskind diff staging --fix --critical
  pawskind diff deploy/production --fail-on 'score<85' -o github`,
		Annotations: map[string]string{formats: cli.SARIF + " " + cli.JUnit + " " + cli.GitHub},
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			if len(args) > 0 {
				o.Target = args[0]
			}
			return app.Diff(c.Context(), o)
		}),
	}
	f := c.Flags()
	f.StringVar(&o.Mode, "mode", "", "structural, runtime or semantic (default: runtime if the stack runs)")
	complete(c, "mode", comparison.ModeStructural, comparison.ModeRuntime, comparison.ModeSemantic)
	f.StringVar(&o.FailOn, "fail-on", "never", "when to exit with 1: critical, warning, score<N or never")
	complete(c, "fail-on", "critical", "warning", "score<85", "never")
	f.BoolVar(&o.All, "all", false, "also show equal and accepted facts, and those without a rule")
	f.BoolVar(&o.Fix, "fix", false, "set the target's values in pawskind.yaml, apply them and compare again")
	f.BoolVar(&o.OnlyCritical, "critical", false, "with --fix: only critical differences")
	f.BoolVar(&o.Follow, "follow", false, "make the operator repeat the comparison (condition Drifted)")
	var target string
	explain := &cobra.Command{
		Use: "explain FACT", Args: arguments(cobra.ExactArgs(1)), Short: "Show a fact on both sides and its rule",
		Example:           "  pawskind diff explain patroni.ttl",
		ValidArgsFunction: cobra.FixedCompletions(parity.BuiltIn().Keys(), cobra.ShellCompDirectiveNoFileComp),
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			return app.DiffExplain(c.Context(), args[0], target)
		}),
	}
	explain.Flags().StringVar(&target, "target", "", "what to compare with (default: staging)")
	var remove bool
	hook := &cobra.Command{
		Use: "install-hook", Args: arguments(cobra.NoArgs),
		Short:   "Install a git hook that updates the operator's comparison after each pull",
		Example: "  pawskind diff install-hook",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			return app.DiffInstallHook(c.Context(), remove)
		}),
	}
	hook.Flags().BoolVar(&remove, "remove", false, "remove the hook")
	c.AddCommand(explain, r.lock(), hook)
	return c
}

func (r *root) lock() *cobra.Command {
	var o cli.LockOptions
	lock := &cobra.Command{
		Use: "lock [PATH|CONTEXT]", Args: arguments(cobra.MaximumNArgs(1)),
		Short: "Write the facts of an environment to parity.lock.yaml",
		Long: `Writes the facts of an environment to a file that a project checks in. Run it in
staging's pipeline; then everybody can compare without access to staging. The file has
the names of secrets and never their values.`,
		Example: `  pawskind diff lock staging-cluster/shop --name staging
  pawskind diff lock deploy/production --name production`,
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			if len(args) > 0 {
				o.Source = args[0]
			}
			return app.ParityLock(c.Context(), o)
		}),
	}
	lock.Flags().StringVar(&o.Name, "name", "staging", "what the environment is called")
	lock.Flags().StringVar(&o.File, "write", parity.LockFile, "file to write; - prints it")
	return lock
}
