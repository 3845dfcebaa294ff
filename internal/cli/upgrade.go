package cli

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/paws360/pawskind/internal/local/upgrade"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
)

// UpgradePostgres runs the newest minor version of PostgreSQL, or takes the data to another major version. With
// rehearse, it only tries the latter.
func (a *App) UpgradePostgres(ctx context.Context, wanted string, rehearse bool) error {
	_, env, err := a.OwnEnvironment(ctx)
	if err != nil {
		return err
	}
	from := env.Spec.Postgres.Version
	if major, _, _ := strings.Cut(wanted, "."); major != "" && major != from {
		return a.upgradeMajor(ctx, env.Status.Leader, from, major, rehearse)
	}
	if rehearse {
		return problem.New(problem.Usage, "--rehearse tries another major version, and PostgreSQL is %s", from).
			Do("Name the version: pawskind upgrade postgres VERSION --rehearse")
	}
	unlock, err := a.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	if err := a.CheckRoom(ctx); err != nil {
		return err
	}
	result, _, err := progress.During(a, func(p *progress.Progress) (upgrade.Result, error) {
		return upgrade.Upgrader{Workspace: a.Workspace, Progress: p}.Postgres(ctx, wanted)
	})
	if err != nil {
		return problem.OrInterrupted(ctx, err)
	}
	return a.Show(result, func(out io.Writer) {
		if result.To == result.From {
			_, _ = fmt.Fprintf(out, "%s PostgreSQL %s is the newest version.\n", a.Symbol("✓", "OK"), result.To)
			return
		}
		_, _ = fmt.Fprintf(out, "%s PostgreSQL is %s now. It was %s.\n", a.Symbol("✓", "OK"), result.To, result.From)
	})
}
