package cli

import (
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/command/upgrade"
)

// UpgradePostgres runs the newest minor version of PostgreSQL, or takes the data to another major version. With
// rehearse, it only tries the latter.
func (a *App) UpgradePostgres(ctx context.Context, wanted string, rehearse bool) error {
	result, err := upgrade.Run(ctx, a.Workspace, a.UI, upgrade.Options{Version: wanted, Rehearse: rehearse})
	if err != nil || result == nil { // another major version has shown its result
		return err
	}
	return a.Show(result, func(out io.Writer) {
		if result.To == result.From {
			_, _ = fmt.Fprintf(out, "%s PostgreSQL %s is the newest version.\n", a.Symbol("✓", "OK"), result.To)
			return
		}
		_, _ = fmt.Fprintf(out, "%s PostgreSQL is %s now. It was %s.\n", a.Symbol("✓", "OK"), result.To, result.From)
	})
}
