package datadir

import (
	"cmp"
	"context"
	"crypto/rand"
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

// volumeToken returns the token of a volume, which one data folder holds.
func volumeToken(volume string) project.Token {
	return project.Token{Name: volume, File: markerFile, Key: "volume"}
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
func (p Place) NewVolume(ctx context.Context) (Place, error) {
	if err := p.checkOwn(); err != nil {
		return p, err
	}
	moved := p
	moved.Volume = "pawskind-data-" + p.config.Name + "-" + strings.ToLower(rand.Text()[:12])
	err := p.Engine.Run(ctx, "volume", "create", "--label", volumeLabel+"="+p.Folder,
		"--label", project.CheckoutLabel+"="+p.config.ID(), moved.Volume)
	if err != nil {
		return p, err
	}
	if moved.mountpoint, err = Mountable(ctx, p.Engine, ImageWithShell(ctx, p.Engine), moved.Volume); err == nil {
		err = writeJSON(filepath.Join(p.Folder, markerFile), marker{moved.Volume, p.Folder})
	}
	if err != nil {
		_ = p.Engine.Run(context.WithoutCancel(ctx), "volume", "rm", moved.Volume)
		return p, err
	}
	_ = volumeToken(moved.Volume).Hold(p.Folder) // without the register, the marker tells a copy from its original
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
		if isHeld(volume, folder) {
			continue
		}
		users, err := e.Output(ctx, "ps", "--all", "--quiet", "--filter", "volume="+volume)
		if err == nil && len(users) == 0 {
			list = append(list, Abandoned{volume, cmp.Or(volumeToken(volume).Registered().Folder, folder)})
		}
	}
	return list, err
}

// isHeld reports whether a data folder has its data in a volume, or can have. first is the one that it was created for.
func isHeld(volume, first string) bool {
	folders := []string{first}
	for _, k := range project.AllKnown() { // earlier releases have no register
		folders = append(folders, filepath.Dir(k.Data))
	}
	return slices.ContainsFunc(folders, func(folder string) bool {
		_, found := volumeToken(volume).Holder(folder)
		return found
	})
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
