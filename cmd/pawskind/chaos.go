package main

import (
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/command/chaos"
	"github.com/paws360/pawskind/internal/stack/fault"
)

func (r *root) chaos() *cobra.Command {
	c := &cobra.Command{
		Use:   "chaos",
		Short: "Inject faults, list them and undo them",
		Long: `Faults are declared in the environment (spec.chaos). The operator and the agents
carry them out. A fault lasts until you restore it, or for --duration.`,
		Args: arguments(cobra.NoArgs),
	}
	c.AddCommand(
		&cobra.Command{
			Use: "list", Args: arguments(cobra.NoArgs), Short: "List the available faults and targets",
			Example: "  pawskind chaos list",
			RunE:    r.with(func(_ *cobra.Command, app *cli.App, _ []string) error { return app.ChaosList() }),
		},
		&cobra.Command{
			Use: "status", Args: arguments(cobra.NoArgs), Short: "Show the declared faults and their state",
			Example: "  pawskind chaos status",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, _ []string) error { return app.ChaosStatus(c.Context()) }),
		},
		&cobra.Command{
			Use: "restore [NAME...]", Short: "Undo the named faults, or all",
			Example: "  pawskind chaos restore",
			RunE:    r.with(func(c *cobra.Command, app *cli.App, args []string) error { return app.Restore(c.Context(), args) }),
		},
		&cobra.Command{
			Use: "restart-node [NODE]", Args: arguments(cobra.MaximumNArgs(1)),
			Short:   "Kill and restart a node as in a power cut; all nodes without a name",
			Example: "  pawskind chaos restart-node",
			RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
				return app.RestartNode(c.Context(), strings.Join(args, ""))
			}),
		},
	)
	for _, kind := range fault.Kinds() {
		c.AddCommand(r.fault(kind))
	}
	return c
}

func (r *root) fault(kind v1alpha1.FaultKind) *cobra.Command {
	o := chaos.Options{Kind: kind}
	word := fault.Command(kind)
	example := "postgres/leader\n  pawskind chaos " + word + " etcd/2 --yes"
	if fault.ConcernsClients(kind) || kind == v1alpha1.FaultMovedName {
		example = "postgres/leader\n  pawskind chaos " + word + " redis/master --yes"
	} else if kind == v1alpha1.FaultLag {
		example = "postgres/replicas --delay 5s"
	}
	c := &cobra.Command{
		Use: word + " TARGET", Args: arguments(cobra.ExactArgs(1)),
		Short:             "Fault: " + fault.Effect(kind),
		Example:           "  pawskind chaos " + word + " " + example,
		ValidArgsFunction: cobra.FixedCompletions(fault.Targets(), cobra.ShellCompDirectiveNoFileComp),
		RunE: r.with(func(c *cobra.Command, app *cli.App, args []string) error {
			o.Target = args[0]
			return app.Fault(c.Context(), o)
		}),
	}
	f := c.Flags()
	f.StringVar(&o.Name, "fault-name", "", "name of the fault (default: from kind and target)")
	switch kind {
	case v1alpha1.FaultKill, v1alpha1.FaultReset:
		return c
	case v1alpha1.FaultCrash:
		f.BoolVar(&o.AllProcesses, "all-processes", false, "kill every process of the container, not only the server")
		return c
	case v1alpha1.FaultPartition:
		f.StringSliceVar(&o.From, "from", nil, "targets to cut off from, such as etcd or postgres/2 (default: everything)")
		f.StringVar((*string)(&o.Direction), "direction", string(v1alpha1.DirectionBoth), "Both, In or Out")
	case v1alpha1.FaultThrottle:
		f.Int32Var(&o.CPU, "cpu", 5, "percent of one core that remains")
	case v1alpha1.FaultDelay:
		f.DurationVar(&o.Delay, "delay", 100*time.Millisecond, "delay of each packet")
	case v1alpha1.FaultLag:
		f.DurationVar(&o.Delay, "delay", 2*time.Second, "how far the replica falls behind")
	}
	f.DurationVar(&o.Duration, "duration", 0, "end the fault after this time")
	return c
}
