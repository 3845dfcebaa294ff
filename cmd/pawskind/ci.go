package main

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/ci/runner"
)

func (r *root) ci() *cobra.Command {
	var o cli.CIOptions
	var inputs []string
	c := &cobra.Command{
		Use: "ci [WORKFLOW]", Args: arguments(cobra.MaximumNArgs(1)),
		Short: "Run the repository's CI workflows on this machine",
		Long: `Runs a workflow of .github/workflows on the files as they are now, committed or
not. Jobs whose inputs did not change since they passed are not run again.
WORKFLOW is a file or its name. You can omit it if there is only one workflow,
or one called ci.

The summary lists what the workflow uses and this machine does not support.
Exit status: 0 if the run passes, 1 if a job fails, 2 if this machine cannot run
a job, 130 after Ctrl-C.`,
		Example: `  pawskind ci                       # run what changed since it last passed
  pawskind ci --list                # list jobs and their dependencies
  pawskind ci --job unit            # run one job and its dependencies
  pawskind ci --from-job lint       # run that job and all after it again
  pawskind ci release --event workflow_dispatch --input version=1.2.3`,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			app, err := r.app()
			if err != nil {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return app.CIWorkflows(), cobra.ShellCompDirectiveNoFileComp
		},
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			if len(args) > 0 {
				o.Workflow = args[0]
			}
			o.Trigger.Inputs = map[string]string{}
			for _, input := range inputs {
				name, value, found := strings.Cut(input, "=")
				if !found {
					return usage(fmt.Errorf("--input is %q and must be NAME=VALUE", input))
				}
				o.Trigger.Inputs[name] = value
			}
			return app.CI(c.Context(), o)
		}),
	}
	f := c.Flags()
	f.StringArrayVar(&o.Jobs, "job", nil, "run this job and its dependencies; repeatable")
	f.BoolVar(&o.Alone, "alone", false, "with --job: take the dependencies from an earlier run")
	f.StringArrayVar(&o.From, "from-job", nil, "run this job and all that depend on it again; repeatable")
	f.BoolVar(&o.NoCache, "no-cache", false, "run every job, also those that passed before")
	f.BoolVar(&o.List, "list", false, "list the jobs and their dependencies")
	f.BoolVar(&o.DryRun, "dry-run", false, "list jobs and steps without running them")
	f.BoolVar(&o.Watch, "watch", false, "after each saved file, run the jobs that it affects")
	f.BoolVar(&o.Strict, "strict", false, "fail if the workflow uses something that cannot run locally")
	f.StringVar(&o.Runner, "runner", "host", "where jobs run: host or container")
	f.StringVar(&o.Image, "image", runner.DefaultImage, "with --runner container: image of jobs that name none")
	f.StringVar(
		&o.ServicesFrom, "services", "environment", "where services run: environment (the running stack) or container",
	)
	f.StringVar(
		&o.Trigger.Event,
		"event",
		"",
		"event that starts the workflow (default: push, or the first that the workflow names)",
	)
	f.StringVar(&o.EventPath, "event-path", "", "JSON file with the event's payload, or parts of it")
	f.StringArrayVar(&inputs, "input", nil, "input of workflow_dispatch, NAME=VALUE; repeatable")
	f.IntVar(&o.Parallel, "parallel", 0, "number of jobs that run at a time (default: one per core)")
	_ = c.RegisterFlagCompletionFunc(
		"runner",
		cobra.FixedCompletions([]string{"host", "container"}, cobra.ShellCompDirectiveNoFileComp),
	)
	_ = c.RegisterFlagCompletionFunc(
		"services",
		cobra.FixedCompletions([]string{"environment", "container"}, cobra.ShellCompDirectiveNoFileComp),
	)
	for _, flag := range []string{"job", "from-job"} {
		_ = c.RegisterFlagCompletionFunc(
			flag,
			func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
				app, err := r.app()
				if err != nil {
					return nil, cobra.ShellCompDirectiveNoFileComp
				}
				return app.CIJobs(strings.Join(args, "")), cobra.ShellCompDirectiveNoFileComp
			},
		)
	}
	c.AddCommand(r.ciArtifacts(), r.ciCompare(), r.ciInstallHook())
	return c
}

func (r *root) ciArtifacts() *cobra.Command {
	c := &cobra.Command{
		Use:   "artifacts",
		Short: "List, copy and delete the artifacts of runs",
		Args:  arguments(cobra.NoArgs),
	}
	list := &cobra.Command{
		Use: "list", Args: arguments(cobra.NoArgs), Short: "List runs and their artifacts",
		Example: "  pawskind ci artifacts list",
		RunE:    r.with(func(_ *cobra.Command, app *cli.App, _ []string) error { return app.CIArtifactsList() }),
	}
	var run, folder string
	get := &cobra.Command{
		Use: "get [ARTIFACT...]", Args: arguments(cobra.ArbitraryArgs), Short: "Copy artifacts of a run into a folder",
		Example: "  pawskind ci artifacts get reports --to out",
		RunE: r.with(func(_ *cobra.Command, app *cli.App, args []string) error {
			return app.CIArtifactsGet(run, args, folder)
		}),
	}
	get.Flags().StringVar(&run, "run", "", "number of the run (default: the newest)")
	get.Flags().StringVar(&folder, "to", "", "folder to copy to (default: artifacts-RUN)")
	_ = get.RegisterFlagCompletionFunc("run", r.completeRuns)
	clean := &cobra.Command{
		Use: "clean [RUN...]", Args: arguments(cobra.ArbitraryArgs), Short: "Delete the named runs, or all that have ended",
		ValidArgsFunction: r.completeRuns,
		Example:           "  pawskind ci artifacts clean",
		RunE: r.with(
			func(_ *cobra.Command, app *cli.App, args []string) error { return app.CIArtifactsClean(args) },
		),
	}
	c.AddCommand(list, get, clean)
	return c
}

func (r *root) completeRuns(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	app, err := r.app()
	if err != nil {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	return app.CIRunIDs(), cobra.ShellCompDirectiveNoFileComp
}

func (r *root) ciCompare() *cobra.Command {
	var remote, run string
	c := &cobra.Command{
		Use: "compare --remote FILE", Args: arguments(cobra.NoArgs),
		Short: "Compare a local run with a remote one",
		Long: `Shows jobs and steps of both runs side by side. To get FILE, use:
  gh api repos/OWNER/REPO/actions/runs/ID/jobs --paginate > remote.json
Exit status: 1 if a job or step ended differently.`,
		Example: "  pawskind ci compare --remote remote.json",
		RunE: r.with(func(_ *cobra.Command, app *cli.App, _ []string) error {
			if remote == "" {
				return usage(errors.New("--remote FILE is missing"))
			}
			return app.CICompare(remote, run)
		}),
	}
	c.Flags().StringVar(&remote, "remote", "", "file with the jobs of the remote run")
	c.Flags().StringVar(&run, "run", "", "number of the local run (default: the newest)")
	_ = c.RegisterFlagCompletionFunc("run", r.completeRuns)
	return c
}

func (r *root) ciInstallHook() *cobra.Command {
	var remove bool
	c := &cobra.Command{
		Use: "install-hook", Args: arguments(cobra.NoArgs),
		Short:   "Install a git hook that runs the workflows before each push",
		Example: "  pawskind ci install-hook",
		RunE: r.with(func(c *cobra.Command, app *cli.App, _ []string) error {
			return app.CIInstallHook(c.Context(), remove)
		}),
	}
	c.Flags().BoolVar(&remove, "remove", false, "remove the hook")
	return c
}
