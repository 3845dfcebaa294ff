package datadir

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Mark is the name of a file in every data folder that pawskind created.
const Mark = project.DataMark

// checkMark returns an error if a cluster's data folder exists and was not created by pawskind. It recognizes the
// folder by Mark, or by the shape files of older versions.
func checkMark(folder string) error {
	entries, err := os.ReadDir(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return problem.New(problem.FileFailed, "cannot read %s", folder).Because(err)
	}
	if slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == Mark }) {
		return nil
	}
	for _, e := range entries {
		if !confined.Exists(folder, e.Name(), "shape.json") {
			return problem.New(problem.DataForeign, "%s was not created by pawskind", filepath.Join(folder, e.Name()))
		}
	}
	return nil
}

// Create creates the cluster's data folder, which other users cannot enter, and the folders of volumes in it. These are
// writable for all, because kubelet gives them to the group of their pod.
func Create(c *project.Config, grant consent.Grant, volumes []string) error {
	if err := Check(c); err != nil {
		return err
	}
	folder, err := grant.Path(consent.Data, c.DataDir)
	if err != nil {
		return err
	}
	if err := confined.MkdirAll(folder.String(), 0o700); err != nil {
		return problem.New(problem.FileFailed, "cannot create the data folder %s", c.DataDir).Because(err)
	}
	if err := c.KeepDataOwner(); err != nil {
		return err
	}
	if err := createIn(folder.String(), c.Name, volumes); err != nil {
		return problem.New(problem.FileFailed, "cannot create the data folder %s", c.ClusterData()).Because(err)
	}
	return nil
}

// createIn creates the folders. No name and no link leads out of that of the cluster.
func createIn(folder, cluster string, volumes []string) error {
	all, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	defer func() { _ = all.Close() }()
	if err := all.MkdirAll(cluster, 0o700); err != nil {
		return err
	}
	if info, err := all.Lstat(cluster); err != nil || !info.IsDir() {
		return errors.Join(err, errors.New("it is a link"))
	}
	root, err := all.OpenRoot(cluster)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	const text = "pawskind created this folder. 'pawskind reset' deletes it.\n"
	err = errors.Join(root.Chmod(".", 0o700), root.WriteFile(Mark, []byte(text), 0o600)) // older versions left it open
	// dataDir can be in the repository.
	err = errors.Join(err, root.WriteFile(".gitignore", []byte("*\n"), 0o600))
	for _, volume := range volumes {
		if err == nil {
			err = root.MkdirAll(volume, 0o755)
		}
		if info, statErr := root.Stat(volume); err == nil && statErr == nil && info.Mode().Perm() == 0o755 {
			err = root.Chmod(volume, 0o777) // MkdirAll applies the umask
		}
	}
	return err
}
