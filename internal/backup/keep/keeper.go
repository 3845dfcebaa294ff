// Package keep makes backups of a project's databases, checks them, and restores them.
package keep

import (
	"context"
	"path/filepath"

	"github.com/paws360/pawskind/internal/backup"
	"github.com/paws360/pawskind/internal/backup/scratch"
	"github.com/paws360/pawskind/internal/local/datadir"
	"github.com/paws360/pawskind/internal/local/images"
	"github.com/paws360/pawskind/internal/local/install"
	"github.com/paws360/pawskind/internal/local/workspace"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
)

// Keeper keeps the backups of a project.
type Keeper struct {
	*workspace.Workspace
	Progress *progress.Progress
	// verifyVersion is the major version of PostgreSQL that reads a backup for a test, if it is not the environment's.
	verifyVersion string
}

// Store returns the store of the project's backups.
func (k Keeper) Store() backup.Store {
	return backup.Store{Folder: filepath.Join(k.Config.Local(), "backups")}
}

// list returns the backups, the newest first.
func (k Keeper) list() ([]backup.Manifest, error) {
	list, err := k.Store().List()
	if err != nil {
		return nil, problem.New(problem.FileFailed, "cannot read the backups").Because(err)
	}
	return list, nil
}

// image returns the image with a database's server that the container engine has. If there is none, it is built.
func (k Keeper) image(ctx context.Context, name string) (scratch.Image, error) {
	e, err := k.Engine(ctx)
	if err != nil {
		return scratch.Image{}, err
	}
	if ref := datadir.NewestImage(ctx, e, name); ref != "" {
		return scratch.Image{Engine: e, Ref: ref, Project: k.Config.Local()}, nil
	}
	if k.Config.Source == "" {
		return scratch.Image{}, k.Config.NoSource()
	}
	builder := images.Builder{Engine: e, Root: k.Config.Source, Progress: k.Progress}
	refs, err := builder.Ensure(ctx, []string{name}, false)
	if err != nil {
		return scratch.Image{}, problem.New(problem.ImageUnavailable, "cannot pull or build image %s", name).Because(err)
	}
	return scratch.Image{Engine: e, Ref: refs[name], Project: k.Config.Local()}, nil
}

// postgresImage returns the image with the environment's version of PostgreSQL.
func (k Keeper) postgresImage(ctx context.Context) (scratch.Image, error) {
	env, err := k.Desired(ctx)
	if err != nil {
		return scratch.Image{}, err
	}
	return k.image(ctx, install.PostgresImage(env))
}
