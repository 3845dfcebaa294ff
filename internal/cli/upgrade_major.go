package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/local/images"
	"github.com/paws360/pawskind/internal/local/start"
	"github.com/paws360/pawskind/internal/pki/renew"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
	"github.com/paws360/pawskind/internal/project"
)

// upgradeMajor takes the data to another major version of PostgreSQL. It tries that on a copy first, while the stack
// runs on. After an error, the present version continues with its data.
func (a *App) upgradeMajor(ctx context.Context, leader, from, to string, rehearse bool) error {
	if !slices.Contains(images.PostgresVersions(), to) {
		return problem.New(problem.Usage, "there is no image of PostgreSQL %s", to).
			Do("Use one of %v", images.PostgresVersions())
	}
	if err := a.rehearse(ctx, to); err != nil || rehearse {
		return err
	}
	question := "The stack stops, and starts with PostgreSQL %s and the same data. Continue?"
	if err := a.ConfirmLoss(fmt.Sprintf(question, to)); err != nil {
		return err
	}
	saved := fmt.Sprintf("postgres-%s-%s", from, time.Now().Format("2006-01-02-150405"))
	a.Note("If this is interrupted: set spec.postgres.version to %q in %s, and run pawskind snapshot restore %s",
		from, project.File, saved)
	options := UpOptions{Options: start.Again(ctx, a.Workspace)}
	var roles []byte
	err := a.alone(func(p *progress.Progress) (err error) {
		roles, err = a.backups(p).Leave(ctx, leader, saved, to)
		return err
	})
	if err != nil {
		return a.stay(ctx, saved, from, err)
	}
	before, after, err := a.Config.Edit([]project.Change{{Path: []string{"spec", "postgres", "version"}, Value: to}})
	if err != nil {
		return a.stay(ctx, saved, from, err)
	}
	if err := a.Config.Rewrite(after); err != nil {
		return a.stay(ctx, saved, from, errors.Join(err, a.putBack(before, after)))
	}
	if err := a.arrive(ctx, saved, roles); err != nil {
		return a.stay(ctx, saved, from, errors.Join(err, a.putBack(before, after)))
	}
	a.Done("PostgreSQL is %s now, with all data. That of %s is the snapshot %s.", to, from,
		saved)
	return a.Up(ctx, options)
}

// alone runs a part of the upgrade while no other command can change the project's data.
func (a *App) alone(do func(*progress.Progress) error) error {
	unlock, err := a.Config.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	_, _, err = progress.During(a, func(p *progress.Progress) (any, error) { return nil, do(p) })
	return err
}

func (a *App) rehearse(ctx context.Context, to string) error {
	if err := errors.Join(a.snapshots().CheckSave(), a.CheckRoom(ctx)); err != nil {
		return err
	}
	began := time.Now()
	var rows int64
	err := a.alone(func(p *progress.Progress) error {
		copier, err := a.snapshots().Copier(ctx)
		if err == nil {
			rows, err = a.backups(p).Rehearse(ctx, copier, to)
		}
		return err
	})
	if err != nil {
		return problem.OrInterrupted(ctx, err)
	}
	a.Done("PostgreSQL %s reads all %d rows of a copy (%.1f s).", to, rows,
		time.Since(began).Seconds())
	return nil
}

// arrive starts the new version and restores the data. Apps may need it to become healthy, so only the databases have
// to be ready for that.
func (a *App) arrive(ctx context.Context, saved string, roles []byte) error {
	if err := a.Up(ctx, UpOptions{}); err != nil {
		return err
	}
	client, env, err := a.OwnEnvironment(ctx)
	if err != nil {
		return err
	}
	return a.alone(func(p *progress.Progress) error {
		p.Show(10, "Waiting for the databases")
		waiting, cancel := context.WithTimeout(ctx, a.Config.Timeout)
		defer cancel()
		env, err := client.AwaitEnvironment(waiting, env.Namespace, env.Name, func(e *v1alpha1.PawsEnvironment) bool {
			return e.Status.Leader != "" && meta.IsStatusConditionTrue(e.Status.Conditions, v1alpha1.ConditionPostgresReady) &&
				meta.IsStatusConditionTrue(e.Status.Conditions, v1alpha1.ConditionRedisReady)
		})
		if err != nil {
			return fmt.Errorf("the databases are not ready: %w", err)
		}
		if _, err := renew.SaveCA(ctx, client, a.Config); err != nil { // the new cluster has another one
			return err
		}
		return a.backups(p).Arrive(ctx, env.Status.Leader, saved, roles)
	})
}

// putBack writes the earlier text of pawskind.yaml, unless the file was changed meanwhile. If there was none, it
// deletes the file.
func (a *App) putBack(before, after []byte) error {
	if text, err := os.ReadFile(a.Config.File); err == nil && !bytes.Equal(text, after) {
		return problem.New(problem.ConfigInvalid, "%s was changed meanwhile", project.File).
			Do("Set spec.postgres.version to the version from before")
	}
	err := a.Config.Rewrite(before)
	if err == nil && before == nil {
		err = os.Remove(a.Config.File)
	}
	return err
}

// stay continues with the present version and its data after an error.
func (a *App) stay(ctx context.Context, saved, version string, cause error) error {
	ctx = context.WithoutCancel(ctx)
	a.Note("Going back to PostgreSQL %s: %s", version, cause)
	yes := *a.UI
	yes.Yes = true
	back := &App{UI: &yes, Workspace: a.Workspace, Version: a.Version}
	_, err := a.snapshots().Find(saved)
	if err != nil { // nothing was deleted yet
		err = back.Up(ctx, UpOptions{Options: start.Options{Wait: true}})
	} else if err = back.SnapshotRestore(ctx, saved); err != nil {
		err = problem.New(problem.RestoreFailed, "the data is in the snapshot %s", saved).Because(err).
			Do("Fix the cause, for example free some disk space, and run pawskind snapshot restore %s", saved)
	}
	return errors.Join(problem.New(problem.RestoreFailed, "PostgreSQL stays at version %s", version).Because(cause), err)
}
