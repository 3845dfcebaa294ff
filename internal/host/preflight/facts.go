package preflight

import (
	"context"
	"errors"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
)

// Gather collects facts about the host. e and engineErr are the results of engine.Detect.
func Gather(ctx context.Context, c *project.Config, e *engine.Engine, engineErr error) Facts {
	f := Facts{Engine: e, Profile: c.Profile, Nodes: c.Nodes, Now: time.Now()}
	f.EngineState, f.EngineMessage = StateOf(engineErr)
	f.Disks = Disks(ctx, c, e)
	f.Ports = Ports(ctx, c, e)
	f.InotifyInstances = kernelNumber("/proc/sys/fs/inotify/max_user_instances")
	f.InotifyWatches = kernelNumber("/proc/sys/fs/inotify/max_user_watches")
	f.FirstOpenPort = kernelNumber("/proc/sys/net/ipv4/ip_unprivileged_port_start")
	f.Latest = latest(c)
	f.ProjectSystem = datadir.UnfitSystem(c.Root)
	if c.DataIn == project.DataInFolder && datadir.IsEmpty(c.DataDir) {
		f.DataSystem = datadir.UnfitSystem(c.DataDir)
	}
	return f
}

// Disks returns the disks of the project's data and of the engine, which can be nil.
func Disks(ctx context.Context, c *project.Config, e *engine.Engine) []Disk {
	var disks []Disk
	add := func(d Disk, found bool) {
		if found {
			disks = append(disks, d)
		}
	}
	add(disk(c.DataDir))
	switch {
	case e == nil:
	case e.InMachine:
		add(machineDisk(ctx, e))
	default:
		add(disk(e.Root))
	}
	return disks
}

// machineDisk measures the disk of an engine's virtual machine in a container. It needs one of pawskind's images.
func machineDisk(ctx context.Context, e *engine.Engine) (Disk, bool) {
	image := datadir.ImageWithShell(ctx, e)
	if image == "" {
		return Disk{}, false
	}
	out, err := e.Shell(ctx, engine.Script{Image: image, Text: "df --block-size=1 --output=avail / | tail -n 1"})
	free, invalid := strconv.ParseUint(strings.TrimSpace(out), 10, 64)
	return Disk{Path: "the virtual machine of " + e.Kind, Free: free, Device: math.MaxUint64}, err == nil && invalid == nil
}

// StateOf derives the engine's state from the error of engine.Detect.
func StateOf(err error) (EngineState, string) {
	switch {
	case err == nil:
		return EngineWorks, ""
	case errors.Is(err, engine.ErrNone):
		return EngineMissing, ""
	}
	text := strings.ToLower(err.Error())
	for _, phrase := range []string{"permission denied", "access denied"} {
		if strings.Contains(text, phrase) {
			return EngineDenied, err.Error()
		}
	}
	for _, phrase := range []string{
		"cannot connect", "is the docker daemon running", "connection refused", "no such file", "unable to connect",
	} {
		if strings.Contains(text, phrase) {
			return EngineStopped, err.Error()
		}
	}
	return EngineFails, err.Error()
}

// disk returns the free space at a folder, or at its nearest existing parent.
func disk(folder string) (Disk, bool) {
	for folder != "" {
		var fs syscall.Statfs_t
		var stat syscall.Stat_t
		if syscall.Statfs(folder, &fs) == nil && syscall.Stat(folder, &stat) == nil {
			device := uint64(stat.Dev) //nolint:unconvert // the type differs between systems
			return Disk{Path: folder, Free: fs.Bavail * uint64(fs.Bsize), Device: device}, true
		}
		parent := filepath.Dir(folder)
		if parent == folder {
			break
		}
		folder = parent
	}
	return Disk{}, false
}

func kernelNumber(file string) int {
	content, err := os.ReadFile(file)
	if err != nil {
		return 0
	}
	n, _ := strconv.Atoi(strings.TrimSpace(string(content)))
	return n
}

// latest returns the newest modification time of the files that pawskind writes.
func latest(c *project.Config) time.Time {
	var newest time.Time
	for _, file := range []string{c.SecretsFile(), filepath.Join(c.Local(), "lock"), c.ClusterData()} {
		if info, err := os.Stat(file); err == nil && info.ModTime().After(newest) {
			newest = info.ModTime()
		}
	}
	return newest
}
