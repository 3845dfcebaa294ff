package main

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/paws360/pawskind/internal/cli"
)

func (r *root) initialize() *cobra.Command {
	var o cli.InitOptions
	c := &cobra.Command{
		Use: "init", Args: arguments(cobra.NoArgs),
		Short: "Find the application in this folder and write pawskind.yaml",
		Long: `Finds the application in this folder: its Compose file, its Dockerfiles, or the sources of
its servers. It writes pawskind.yaml, and adds .local to .dockerignore if a build needs that.

It shows the file and asks before it writes. With --yes, or without a terminal, it
does not ask. An existing pawskind.yaml that differs is kept; see --force.`,
		Example: `  pawskind init
  pawskind init --yes && pawskind up
  pawskind init --print`,
		RunE: func(c *cobra.Command, _ []string) error {
			if r.flags.config != "" {
				return usage(errors.New("init writes pawskind.yaml in the working folder and has no --config"))
			}
			folder, err := os.Getwd()
			if err != nil {
				return fmt.Errorf("find the working folder: %w", err)
			}
			o.Name = r.flags.name
			return r.ui.Init(c.Context(), folder, o)
		},
	}
	c.Flags().BoolVar(&o.Print, "print", false, "print the file instead of writing it")
	c.Flags().BoolVar(&o.Force, "force", false, "replace an existing pawskind.yaml that differs")
	return c
}
