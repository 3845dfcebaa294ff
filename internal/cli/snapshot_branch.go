package cli

import (
	"context"

	"github.com/paws360/pawskind/internal/githook"
	"github.com/paws360/pawskind/internal/local/cluster"
	"github.com/paws360/pawskind/internal/local/start"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
)

// SnapshotInstallHook installs or removes the hook that gives each git branch its own data.
func (a *App) SnapshotInstallHook(ctx context.Context, remove bool) error {
	if _, present, err := githook.Switched(ctx, a.Config.Root); err == nil && present != "" && !remove {
		if err := a.snapshots().Own(present); err != nil {
			return problem.New(problem.FileFailed, "cannot write to the folder of the snapshots").Because(err)
		}
	}
	return a.installHook(ctx, githook.PostCheckout(a.Config.Root), remove)
}

// SnapshotSwitch exchanges the databases' data after a change of the git branch.
func (a *App) SnapshotSwitch(ctx context.Context) error {
	githook.UnsetVariables()
	from, to, err := githook.Switched(ctx, a.Config.Root)
	if err != nil || to == "" { // a commit without a branch uses the data of the last one
		return err
	}
	_, nodes, err := a.OwnCluster(ctx)
	if err != nil {
		return err
	}
	if cluster.StateOf(nodes) != cluster.Running {
		a.Note("The stack does not run, so its databases keep their data. Once it runs: pawskind snapshot switch")
		return nil
	}
	env, err := a.Desired(ctx)
	if err != nil {
		return err
	}
	var owner string
	exchanged, _, err := progress.During(a, func(p *progress.Progress) (exchanged bool, err error) {
		owner, exchanged, err = a.snapshots().Switch(ctx, env, from, to, p)
		return exchanged, err
	})
	switch {
	case err != nil && exchanged:
		return problem.New(problem.SnapshotFailed, "the data of %s was not started", to).Because(err).Do("Run pawskind up")
	case err != nil:
		return problem.OrInterrupted(ctx, problem.New(problem.SnapshotFailed, "the databases keep their data").Because(err))
	case owner == "":
		return nil
	case !exchanged:
		a.Done("The present data is saved for %s, too.", owner)
		return nil
	}
	a.Done("The databases go back to the data of %s.", to)
	quiet := *a.UI
	quiet.Quiet = true
	return (&App{UI: &quiet, Workspace: a.Workspace}).Up(ctx, UpOptions{Options: start.Options{Wait: true}})
}
