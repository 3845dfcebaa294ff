// Package preflight checks the host before anything is created, and reports all problems at once.
package preflight

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/usage"
)

// Severity is the effect of a finding on the start.
type Severity string

const (
	// Error prevents the start.
	Error Severity = "error"
	// Warning asks the user whether to continue. Without a terminal it is only printed.
	Warning Severity = "warning"
	// Info is printed with --verbose.
	Info Severity = "info"
)

// Finding is one result of the checks.
type Finding struct {
	Severity Severity `json:"severity"`
	*problem.Problem
}

// EngineState is the state of the container engine.
type EngineState string

const (
	EngineWorks   EngineState = "works"
	EngineMissing EngineState = "missing"
	EngineStopped EngineState = "stopped"
	EngineDenied  EngineState = "denied"
	EngineFails   EngineState = "fails"
)

// Facts are the facts about the host that Judge needs.
type Facts struct {
	Engine        *engine.Engine
	EngineState   EngineState
	EngineMessage string
	Profile       string
	Nodes         int
	Disks         []Disk
	Ports         []Port
	// InotifyInstances and InotifyWatches are limits of the kernel, or 0 if unknown.
	InotifyInstances, InotifyWatches int
	// FirstOpenPort is the lowest port on which a user without root may listen, or 0 if unknown.
	FirstOpenPort int
	// ProjectSystem and DataSystem are the file systems of the project and of new data, if they are unfit.
	ProjectSystem, DataSystem string
	Now                       time.Time
	// Latest is the newest modification time of the project's own files.
	Latest time.Time
}

// Disk is the free space at a path.
type Disk struct {
	Path string
	Free uint64
	// Device identifies the disk.
	Device uint64
}

// Port is a host port that the environment publishes.
type Port struct {
	Number int
	// Purpose is the service behind the port, such as PostgreSQL.
	Purpose string
	// Key is the setting that changes the port.
	Key    string
	InUse  bool
	Holder Holder
}

// Holder is the process or container that uses a port. It is empty if unknown.
type Holder struct {
	Name string
	PID  int
	// Container is set if the port is published by the engine.
	Container string
}

// String describes the holder for users.
func (h Holder) String() string {
	switch {
	case h.Container != "":
		return "container " + h.Container
	case h.PID != 0:
		return fmt.Sprintf("%s (pid %d)", h.Name, h.PID)
	}
	return "another process"
}

const (
	mega = 1_000_000
	giga = 1_000_000_000
	// usableMemory is the part of the installed memory that the system reports. Firmware uses the rest.
	usableMemory = 0.93
)

type requirement struct{ recommendedMemory, minimumMemory, recommendedCPUs float64 }

var requirements = map[string]requirement{
	project.ProfileFull: {recommendedMemory: 16, minimumMemory: 6, recommendedCPUs: 4},
	project.ProfileFast: {recommendedMemory: 8, minimumMemory: 3, recommendedCPUs: 2},
}

// Judge returns all findings, sorted by severity.
func Judge(f Facts) []Finding {
	var all []Finding
	all = append(all, judgeEngine(f)...)
	all = append(all, judgeRootless(f)...)
	all = append(all, judgeFolders(f)...)
	all = append(all, judgePorts(f)...)
	all = append(all, judgeDisks(f)...)
	all = append(all, judgeSize(f)...)
	all = append(all, judgeKernel(f)...)
	all = append(all, judgeClock(f)...)
	var sorted []Finding
	for _, severity := range []Severity{Error, Warning, Info} {
		for _, finding := range all {
			if finding.Severity == severity {
				sorted = append(sorted, finding)
			}
		}
	}
	return sorted
}

// Errors returns the findings that prevent the start.
func Errors(findings []Finding) problem.List {
	return withSeverity(findings, Error)
}

// Warnings returns the findings that the user may ignore.
func Warnings(findings []Finding) problem.List {
	return withSeverity(findings, Warning)
}

// Notes returns the findings that need no action.
func Notes(findings []Finding) problem.List {
	return withSeverity(findings, Info)
}

func withSeverity(findings []Finding, severity Severity) problem.List {
	var several problem.List
	for _, f := range findings {
		if f.Severity == severity {
			several = append(several, f.Problem)
		}
	}
	return several
}

func judgeEngine(f Facts) []Finding {
	one := func(code problem.Code, format string, args ...any) []Finding {
		return []Finding{{Error, problem.New(code, format, args...)}}
	}
	switch f.EngineState {
	case EngineMissing:
		return one(problem.EngineMissing, "no container engine is installed")
	case EngineStopped:
		return one(problem.EngineStopped, "the container engine does not answer: %s", f.EngineMessage)
	case EngineDenied:
		return one(problem.EngineDenied, "this user may not use the container engine: %s", f.EngineMessage)
	case EngineFails:
		return one(problem.EngineStopped, "the container engine fails: %s", f.EngineMessage)
	}
	least := map[string][2]int{"docker": {20, 10}, "podman": {4, 0}}[f.Engine.Kind]
	if older(f.Engine.Version, least) {
		return one(
			problem.EngineOld,
			"%s %s is too old: %d.%d or newer is needed",
			f.Engine.Kind,
			f.Engine.Version,
			least[0],
			least[1],
		)
	}
	return nil
}

// older compares the first two numbers of a version. An unreadable version does not count as older.
func older(version string, least [2]int) bool {
	parts := strings.SplitN(version, ".", 3)
	if len(parts) < 2 {
		return false
	}
	major, err1 := strconv.Atoi(parts[0])
	minor, err2 := strconv.Atoi(parts[1])
	if err1 != nil || err2 != nil {
		return false
	}
	return major < least[0] || major == least[0] && minor < least[1]
}

func judgeSize(f Facts) []Finding {
	if f.EngineState != EngineWorks {
		return nil
	}
	n := requirements[f.Profile]
	var found []Finding
	have := float64(f.Engine.MemoryBytes) / giga
	if have < n.recommendedMemory*usableMemory {
		severity, code := Warning, problem.LowMemory
		rest := "Environment may not start or perform poorly."
		if have < n.minimumMemory*usableMemory {
			severity, rest = Error, fmt.Sprintf("The environment cannot run in less than %.0fGB.", n.minimumMemory)
		}
		p := problem.New(code, "Insufficient RAM detected. %.0fGB available, %.0fGB required. %s",
			have, n.recommendedMemory, rest)
		if f.Profile == project.ProfileFull {
			p = p.Do("Close other applications, give the engine more memory, or use --profile fast")
		}
		found = append(found, Finding{severity, p})
	}
	if float64(f.Engine.CPUs) < n.recommendedCPUs {
		found = append(found, Finding{Warning, problem.New(problem.FewCPUs,
			"%d CPU cores available, %.0f recommended: starting takes longer", f.Engine.CPUs, n.recommendedCPUs)})
	}
	return found
}

func judgeDisks(f Facts) []Finding {
	return judgeRoom(f.Disks, 0, "Insufficient disk space, cannot start: %d MB free at %s, 2 GB required")
}

// JudgeDiskSpace judges the disks for a command that fills them while the databases run.
func JudgeDiskSpace(disks []Disk) []Finding {
	return judgeRoom(disks, 0, "Insufficient disk space: the databases need the %d MB that are free at %s")
}

// JudgeDiskSpaceFor returns an error for each disk that has no space for this many bytes beside the running databases.
func JudgeDiskSpaceFor(disks []Disk, needed uint64) problem.List {
	return Errors(judgeRoom(disks, needed, fmt.Sprintf("Insufficient disk space: %d MB are needed, and 2 GB for the "+
		"databases, but %%d MB are free at %%s", needed/mega)))
}

// judgeRoom judges the disks for a command that writes this many bytes. The message has the free space and the folder.
func judgeRoom(disks []Disk, needed uint64, insufficient string) []Finding {
	var found []Finding
	seen := map[uint64]bool{}
	for _, d := range disks {
		if seen[d.Device] {
			continue
		}
		seen[d.Device] = true
		switch {
		case d.Free < needed+2*giga:
			found = append(found, Finding{Error, problem.New(problem.LowDisk, insufficient, d.Free/mega, d.Path)})
		case d.Free < usage.LowDisk:
			found = append(found, Finding{Warning, problem.New(problem.LowDisk,
				"Low disk space, cleanup recommended: %.1f GB free at %s", float64(d.Free)/giga, d.Path)})
		}
	}
	return found
}

func judgePorts(f Facts) []Finding {
	var found []Finding
	taken := map[int]string{}
	for _, p := range f.Ports {
		if other, ok := taken[p.Number]; ok {
			found = append(found, Finding{Error, problem.New(
				problem.PortInUse,
				"Port %d is chosen for %s and for %s",
				p.Number,
				other,
				p.Purpose,
			).Do("Choose another %s in %s", p.Key, project.File)})
			continue
		}
		taken[p.Number] = p.Purpose
		if !p.InUse {
			continue
		}
		found = append(found, Finding{Error, problem.New(problem.PortInUse,
			"Port %d required for %s is already in use by %s", p.Number, p.Purpose, p.Holder).Do("%s", p.remedy())})
	}
	return found
}

func (p Port) remedy() string {
	other := fmt.Sprintf("set %s in %s", p.Key, filepath.Base(project.File))
	switch {
	case p.Holder.Container != "":
		return fmt.Sprintf("Stop that container, or %s", other)
	case p.Holder.PID != 0:
		return fmt.Sprintf("Stop it: kill %d, or %s", p.Holder.PID, other)
	}
	return fmt.Sprintf("Find it: sudo lsof -i:%d, or %s", p.Number, other)
}

func judgeKernel(f Facts) []Finding {
	var found []Finding
	// Source: kind's documentation, "Known Issues", "Pod errors due to too many open files".
	if f.Nodes > 1 &&
		(0 < f.InotifyInstances && f.InotifyInstances < 512 || 0 < f.InotifyWatches && f.InotifyWatches < 262144) {
		found = append(found, Finding{Warning, problem.New(problem.LowInotify,
			"inotify allows %d instances and %d watches, too few for %d nodes", f.InotifyInstances, f.InotifyWatches, f.Nodes)})
	}
	if f.EngineState == EngineWorks && f.Engine.CgroupVersion == "1" && !f.Engine.Rootless {
		found = append(
			found,
			Finding{Info, problem.New(problem.CgroupV1, "this host runs cgroup v1: kubelet is configured to accept it")},
		)
	}
	return found
}

func judgeClock(f Facts) []Finding {
	behind := f.Latest.Sub(f.Now)
	if behind < 5*time.Minute {
		return nil
	}
	return []Finding{{Error, problem.New(
		problem.ClockWrong,
		"the clock says %s and is behind the project's own files by %s",
		f.Now.Format(time.DateTime),
		behind.Round(time.Minute),
	)}}
}
