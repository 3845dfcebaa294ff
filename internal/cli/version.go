package cli

import (
	"context"
	"io"

	"github.com/paws360/pawskind/internal/command/status"
	"github.com/paws360/pawskind/internal/host/project"
)

// ShowVersion prints the versions. Parts that do not run have none.
func (a *App) ShowVersion(ctx context.Context) error {
	r := status.ReadVersions(ctx, a.Workspace, a.Version)
	return a.Show(r, func(out io.Writer) {
		table := [][]string{{"pawskind", r.Client + " (" + r.Go + ", " + r.Platform + ")"}, {"kind", r.Kind}}
		for _, row := range [][]string{{"engine", r.Engine}, {"Kubernetes", r.Kubernetes}, {"operator", r.Operator}} {
			if row[1] == "" {
				row[1] = "not running"
			}
			table = append(table, row)
		}
		rows(out, "", table)
	})
}

// ConfigResult is the current configuration.
type ConfigResult struct {
	File   string          `json:"file"`
	Root   string          `json:"root"`
	Values []project.Value `json:"values"`
}

// ConfigView prints each setting with its value and origin.
func (a *App) ConfigView() error {
	r := ConfigResult{a.Config.File, a.Config.Root, a.Config.Values()}
	return a.Show(r, func(out io.Writer) {
		table := [][]string{{"Key", "Value", "From"}}
		for _, v := range r.Values {
			table = append(table, []string{v.Key, v.Value, v.Origin})
		}
		rows(out, "", table)
	})
}
