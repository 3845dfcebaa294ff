package datadir

import (
	"io/fs"
	"os"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// How many levels lead from a folder to the volumes: NAMESPACE/VOLUME, and SNAPSHOT/data above these.
const (
	dataLevels  = 2
	storeLevels = 2 + dataLevels
)

// checkLinks refuses a link anywhere between the data folder and the volumes of a cluster or of its snapshots. pawskind
// makes none, but a repository can, and the engine would follow it as root. In a volume, a database can have links.
func checkLinks(c *project.Config) error {
	for path, levels := range map[string]int{
		c.ClusterData(): dataLevels, c.Snapshots(): 0, filepath.Join(c.Snapshots(), c.Name): storeLevels,
		filepath.Join(c.DataDir, journalFile): 0, filepath.Join(c.DataDir, markerFile): 0,
	} {
		if link := firstLink(path, levels); link != "" {
			return problem.New(problem.DataForeign, "%s is a link among pawskind's own files", project.Relative(link)).
				Do("Remove the link. To keep the data elsewhere, set dataDir")
		}
	}
	return nil
}

// firstLink returns a link that is a path or up to some levels below it, or "".
func firstLink(path string, levels int) string {
	info, err := os.Lstat(path)
	switch {
	case err == nil && info.Mode()&fs.ModeSymlink != 0:
		return path
	case err != nil || !info.IsDir() || levels == 0:
		return ""
	}
	entries, _ := os.ReadDir(path) // a folder that this user cannot read has not come with a repository
	for _, entry := range entries {
		if link := firstLink(filepath.Join(path, entry.Name()), levels-1); link != "" {
			return link
		}
	}
	return ""
}
