package datadir

import (
	"context"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Place is where the data of all clusters of a project is, with their snapshots.
//
// With a volume, the folder has the same tree without the files of the databases and apps: the descriptions that
// pawskind reads and writes, and empty folders. Methods take paths in the folder, and change both trees.
type Place struct {
	Engine *engine.Engine
	// Folder is the project's data folder.
	Folder string
	// Volume is the name of the engine's volume, or "" if the folder has the data.
	Volume string
	// mountpoint is the volume's folder on the engine's machine.
	mountpoint string
	// config is the project whose data Open has checked. Without it, nothing can be changed.
	config *project.Config
}

// Source returns the path by which containers mount a path of the folder.
func (p Place) Source(folder string) string {
	if p.Volume == "" {
		return folder
	}
	return path.Join(p.mountpoint, p.relative(folder))
}

func (p Place) relative(folder string) string {
	return strings.TrimPrefix(folder, p.Folder+string(filepath.Separator))
}

// CheckAllowed returns an error unless the project has its own data in the folder, or may keep it there.
func (p Place) CheckAllowed() error {
	if err := p.checkOwn(); err != nil || p.config.HasStored() {
		return err
	}
	_, err := consent.Given(p.config).Path(consent.Data, p.Folder)
	return err
}

// Run runs a script in a container, in the root of the data.
func (p Place) Run(ctx context.Context, script string, args ...string) (string, error) {
	if err := p.CheckAllowed(); err != nil {
		return "", err
	}
	image := anyShell(ctx, p.Engine)
	if image == "" {
		return "", problem.New(problem.ImageUnavailable, "no local image can read the data").Do("Run pawskind up")
	}
	source := p.Folder
	if p.Volume != "" {
		source = p.Volume
	}
	return p.Engine.Shell(ctx, engine.Script{
		Image: image, Options: []string{"--volume=" + source + ":/data", "--workdir=/data"}, Text: script, Args: args,
	})
}

// Mkdir creates a folder that only its owner can enter, and its parents.
func (p Place) Mkdir(ctx context.Context, folder string) error {
	err := p.checkOwn(folder)
	if err == nil {
		err = confined.MkdirAll(folder, 0o700)
	}
	if err == nil && p.Volume != "" {
		_, err = p.Run(ctx, `umask 077 && mkdir -p -- "$1"`, p.relative(folder))
	}
	return err
}

// Glob returns the paths below a folder that match a pattern, relative to it and sorted.
func (p Place) Glob(ctx context.Context, folder, pattern string) ([]string, error) {
	if p.Volume == "" {
		return fs.Glob(os.DirFS(folder), pattern)
	}
	const list = `export LC_ALL=C; shopt -s nullglob dotglob; cd -- "$1" || exit 0; for one in $2; do echo "$one"; done`
	out, err := p.Run(ctx, list, p.relative(folder), pattern)
	return strings.FieldsFunc(out, func(r rune) bool { return r == '\n' }), err
}

// CopyDescriptions completes a copy that a container has made in the volume: it copies the folder's own tree.
func (p Place) CopyDescriptions(from, to string) error {
	if p.Volume == "" {
		return nil
	}
	return fs.WalkDir(os.DirFS(from), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			return confined.MkdirAll(filepath.Join(to, name), 0o700)
		}
		content, err := confined.ReadOwn(filepath.Join(from, name))
		if err != nil {
			return err
		}
		return confined.WriteFile(filepath.Join(to, name), content, 0o600)
	})
}
