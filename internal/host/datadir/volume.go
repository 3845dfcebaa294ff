package datadir

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// markerFile is in a data folder whose data is in a volume.
const markerFile = ".volume.json"

// marker is the content of markerFile.
type marker struct {
	Volume string `json:"volume"`
	// Folder is where the file was written. It differs after the project was moved or copied.
	Folder string `json:"folder"`
}

// volumeLabel marks the volumes. Its value is the data folder that they were created for.
const volumeLabel = "pawskind.data"

// volumeName matches only names that NewVolume makes. They cannot be guessed, so the marker of a cloned repository
// leads to no data.
var volumeName = regexp.MustCompile(`^pawskind-data-[a-z0-9-]+-[a-z2-7]{12}$`)

// InVolume reports whether the data of a project's data folder is in a volume.
func InVolume(folder string) bool {
	_, err := os.Stat(filepath.Join(folder, markerFile))
	return err == nil
}

// Describe names the place of a cluster's data for users.
func Describe(folder string) string {
	var m marker
	if _, err := readJSON(filepath.Join(filepath.Dir(folder), markerFile), &m); err == nil && m.Volume != "" {
		return "the volume " + m.Volume
	}
	return project.Relative(folder)
}

// Open returns the place of a project's data. It completes a change that a killed command has left.
func Open(ctx context.Context, e *engine.Engine, folder string) (Place, error) {
	folder = filepath.Clean(folder)
	p, file := Place{Engine: e, Folder: folder}, filepath.Join(folder, markerFile)
	var m marker
	found, err := readJSON(file, &m)
	if !found {
		return p, nil
	}
	if err != nil || !volumeName.MatchString(m.Volume) {
		return p, problem.New(problem.DataForeign, "%s was not written by pawskind", file).Because(err)
	}
	if m.Folder != folder {
		if names(m.Folder, m.Volume) && !sameFolder(m.Folder, folder) {
			return p, problem.New(problem.DataVolumeUnusable, "%s is a copy of %s, and its data belongs to the original",
				folder, m.Folder).Do("To start with empty databases, delete %s", folder)
		}
		if err := writeJSON(file, marker{m.Volume, folder}); err != nil {
			return p, problem.New(problem.FileFailed, "cannot write %s", file).Because(err)
		}
	}
	if p.mountpoint, err = mountpoint(ctx, e, m.Volume); err != nil {
		return p, problem.OrInterrupted(ctx, problem.New(problem.DataVolumeUnusable,
			"the data is in the volume %s, which %s does not find", m.Volume, e.Kind).Because(err).
			Do("Switch to the engine or context that has it. If it was deleted, delete %s, too", folder))
	}
	p.Volume = m.Volume
	return p, p.withJournal(func(journal string) error { return p.finish(context.WithoutCancel(ctx), journal) })
}

// names reports whether a data folder has its data in this volume.
func names(folder, volume string) bool {
	var m marker
	_, err := readJSON(filepath.Join(folder, markerFile), &m)
	return err == nil && m.Volume == volume
}

func sameFolder(a, b string) bool {
	one, errA := os.Stat(a)
	other, errB := os.Stat(b)
	return errors.Join(errA, errB) == nil && os.SameFile(one, other)
}

func mountpoint(ctx context.Context, e *engine.Engine, volume string) (string, error) {
	out, err := e.Output(ctx, "volume", "inspect", "--format", "{{.Mountpoint}}", volume)
	return strings.TrimSpace(string(out)), err
}

// IsEmpty reports whether no cluster of a data folder has data or snapshots.
func IsEmpty(folder string) bool { return !AnyOther(folder, "") && len(snapshots(folder)) == 0 }

// snapshots returns the folders of all snapshots, relative to the data folder.
func snapshots(folder string) []string {
	found, _ := fs.Glob(os.DirFS(folder), ".snapshots/*/*")
	return slices.DeleteFunc(found, func(name string) bool { return path.Base(name) == ".gitignore" })
}

// NewVolume moves an empty place to a new volume, whose name shows the cluster.
func (p Place) NewVolume(ctx context.Context, cluster string) (Place, error) {
	moved := p
	moved.Volume = "pawskind-data-" + cluster + "-" + strings.ToLower(rand.Text()[:12])
	if err := p.Engine.Run(ctx, "volume", "create", "--label", volumeLabel+"="+p.Folder, moved.Volume); err != nil {
		return p, err
	}
	var err error
	if moved.mountpoint, err = Mountable(ctx, p.Engine, ImageWithShell(ctx, p.Engine), moved.Volume); err == nil {
		err = writeJSON(filepath.Join(p.Folder, markerFile), marker{moved.Volume, p.Folder})
	}
	if err != nil {
		_ = p.Engine.Run(context.WithoutCancel(ctx), "volume", "rm", moved.Volume)
		return p, err
	}
	return moved, nil
}

// Mountable returns the folder of a new volume, and an error if nodes cannot mount it. kind mounts only folders, and an
// engine in a virtual machine can take this one for a folder of this machine.
func Mountable(ctx context.Context, e *engine.Engine, image, volume string) (folder string, err error) {
	if folder, err = mountpoint(ctx, e, volume); err != nil {
		return "", err
	}
	_, err = e.Shell(ctx, engine.Script{
		Image: image, Options: []string{"--volume=" + volume + ":/data", "--volume=" + folder + ":/seen"},
		Text: `touch /data/.changed; [ -e /seen/.changed ] || { echo "nodes cannot mount its volumes" >&2; exit 1; }`,
	})
	return folder, err
}

// PrefersVolume reports whether new data of a project belongs in a volume. A virtual machine does not pass on the
// owners, locks and renames of a shared folder faithfully.
func PrefersVolume(c *project.Config, e *engine.Engine) bool {
	return c.DataIn == project.DataInVolume ||
		c.DataIn != project.DataInFolder && (e.InMachine || UnfitSystem(c.DataDir) != "")
}

// Abandoned is a volume whose project folder is gone. The project may have been moved.
type Abandoned struct{ Volume, Folder string }

// FindAbandoned returns the engine's volumes whose data folders no longer name them.
func FindAbandoned(ctx context.Context, e *engine.Engine) ([]Abandoned, error) {
	out, err := e.Output(ctx, "volume", "ls", "--quiet", "--filter", "label="+volumeLabel)
	if err != nil || len(out) == 0 {
		return nil, err
	}
	format := fmt.Sprintf("{{.Name}}\t{{index .Labels %q}}", volumeLabel)
	out, err = e.Output(ctx, append([]string{"volume", "inspect", "--format", format}, strings.Fields(string(out))...)...)
	var list []Abandoned
	for line := range strings.Lines(string(out)) {
		volume, folder, _ := strings.Cut(strings.TrimSpace(line), "\t")
		if _, err := os.Stat(folder); !errors.Is(err, fs.ErrPermission) && !names(folder, volume) {
			list = append(list, Abandoned{volume, folder})
		}
	}
	return list, err
}

// WindowsDrive is the file system of the drives of Windows in WSL2.
const WindowsDrive = "9p"

// unfitSystems are file systems whose owners, modes or locks PostgreSQL cannot rely on, by their numbers in statfs(2).
var unfitSystems = map[uint32]string{
	0x01021997: WindowsDrive, 0x65735546: "FUSE", 0xff534d42: "CIFS", 0xfe534d42: "SMB", 0x786f4256: "vboxsf",
	0x2011bab0: "exFAT", 0x4d44: "FAT",
}

// UnfitSystem returns the name of a folder's file system if databases cannot run on it, or "". The folder need not
// exist yet.
func UnfitSystem(folder string) string {
	var stat syscall.Statfs_t
	for syscall.Statfs(folder, &stat) != nil && folder != filepath.Dir(folder) {
		folder = filepath.Dir(folder)
	}
	return unfitSystems[uint32(stat.Type)]
}
