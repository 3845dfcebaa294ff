package preflight

import (
	"bufio"
	"errors"
	"net"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// fine returns the facts of a host without any problem.
func fine() Facts {
	return Facts{
		Engine:      &engine.Engine{Kind: "docker", Version: "28.1.0", CPUs: 8, MemoryBytes: 16 * giga, CgroupVersion: "2"},
		EngineState: EngineWorks, Profile: project.ProfileFull, Nodes: 1,
		Disks: []Disk{{Path: "/data", Free: 50 * giga, Device: 1}},
		Ports: []Port{
			{Number: 3000, Purpose: "frontend", Key: "apps.frontend.hostPort"},
			{Number: 5432, Purpose: "PostgreSQL", Key: "ports.postgres"},
		},
		InotifyInstances: 1024, InotifyWatches: 524288,
		Now: time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC),
	}
}

func TestJudge(t *testing.T) {
	for name, test := range map[string]struct {
		change   func(*Facts)
		severity Severity
		want     string
		exit     int
	}{
		"engine missing": {
			change:   func(f *Facts) { f.Engine, f.EngineState = nil, EngineMissing },
			severity: Error,
			want: "[SYSTEM] ERR_SYS_013: no container engine is installed | Install Docker (20.10 or newer) or " +
				"Podman (4.0 or newer)",
			exit: 3,
		},
		"engine stopped": {
			change:   func(f *Facts) { f.Engine, f.EngineState, f.EngineMessage = nil, EngineStopped, "no answer" },
			severity: Error,
			want:     "[SYSTEM] ERR_SYS_014: the container engine does not answer: no answer | ",
			exit:     3,
		},
		"engine denied": {
			change:   func(f *Facts) { f.Engine, f.EngineState, f.EngineMessage = nil, EngineDenied, "no" },
			severity: Error,
			want:     "ERR_SYS_016",
			exit:     3,
		},
		"docker old": {
			change:   func(f *Facts) { f.Engine.Version = "19.03.8" },
			severity: Error,
			want:     "ERR_SYS_015: docker 19.03.8 is too old: 20.10 or newer is needed",
			exit:     2,
		},
		"podman old": {
			change:   func(f *Facts) { f.Engine.Kind, f.Engine.Version = "podman", "3.4.4" },
			severity: Error,
			want:     "podman 3.4.4 is too old: 4.0",
			exit:     2,
		},
		"without root": {
			change:   func(f *Facts) { f.Engine.Rootless, f.Engine.CgroupVersion = true, "2" },
			severity: Warning,
			want:     "ERR_SYS_018: docker runs without root: pawskind is only tested with root",
			exit:     2,
		},
		"without root on cgroup v1": {
			change:   func(f *Facts) { f.Engine.Rootless, f.Engine.CgroupVersion = true, "1" },
			severity: Error,
			want:     "ERR_SYS_018: docker runs without root, and this system has cgroup v1",
			exit:     2,
		},
		// TC-022
		"8 GB": {
			change:   func(f *Facts) { f.Engine.MemoryBytes = 8 * giga },
			severity: Warning,
			want: "[SYSTEM] ERR_SYS_001: Insufficient RAM detected. 8GB available, 16GB required. Environment " +
				"may not start or perform poorly. | ",
			exit: 3,
		},
		"4 GB": {
			change:   func(f *Facts) { f.Engine.MemoryBytes = 4 * giga },
			severity: Error,
			want:     "cannot run in less than 6GB",
			exit:     3,
		},
		"fast with 4 GB": {
			change:   func(f *Facts) { f.Engine.MemoryBytes, f.Profile = 4*giga, project.ProfileFast },
			severity: Warning,
			want:     "4GB available, 8GB required",
			exit:     3,
		},
		"two cores": {
			change:   func(f *Facts) { f.Engine.CPUs = 2 },
			severity: Warning,
			want:     "ERR_SYS_003: 2 CPU cores available, 4 recommended",
			exit:     3,
		},
		"little disk": {
			change:   func(f *Facts) { f.Disks[0].Free = 3 * giga },
			severity: Warning,
			want:     "ERR_SYS_002: Low disk space, cleanup recommended: 3.0 GB free at /data",
			exit:     3,
		},
		"no disk": {
			change:   func(f *Facts) { f.Disks[0].Free = giga },
			severity: Error,
			want:     "Insufficient disk space, cannot start: 1000 MB free at /data",
			exit:     3,
		},
		// TC-006
		"port in use": {
			change:   func(f *Facts) { f.Ports[1].InUse, f.Ports[1].Holder = true, Holder{Name: "nc", PID: 123} },
			severity: Error,
			want: "[NETWORK] ERR_NET_001: Port 5432 required for PostgreSQL is already in use by nc (pid 123) | " +
				"Stop it: kill 123, or set ports.postgres in pawskind.yaml",
			exit: 3,
		},
		"port of a container": {
			change:   func(f *Facts) { f.Ports[0].InUse, f.Ports[0].Holder = true, Holder{Container: "web"} },
			severity: Error,
			want:     "Port 3000 required for frontend is already in use by container web",
			exit:     3,
		},
		"port of nobody seen": {
			change:   func(f *Facts) { f.Ports[0].InUse = true },
			severity: Error,
			want:     "in use by another process | Find it: sudo lsof -i:3000",
			exit:     3,
		},
		"port twice": {
			change:   func(f *Facts) { f.Ports[1].Number = 3000 },
			severity: Error,
			want:     "Port 3000 is chosen for frontend and for PostgreSQL",
			exit:     3,
		},
		"inotify": {
			change:   func(f *Facts) { f.Nodes, f.InotifyInstances = 3, 128 },
			severity: Warning,
			want:     "ERR_SYS_004: inotify allows 128 instances",
			exit:     3,
		},
		"cgroup v1": {
			change:   func(f *Facts) { f.Engine.CgroupVersion = "1" },
			severity: Info,
			want:     "ERR_SYS_006",
			exit:     2,
		},
		"clock": {
			change:   func(f *Facts) { f.Latest = f.Now.Add(time.Hour) },
			severity: Error,
			want:     "ERR_SYS_005: the clock says 2026-01-02 03:04:05 and is behind the project's own files by 1h0m0s",
			exit:     2,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := fine()
			test.change(&f)
			found := Judge(f)
			require.Len(t, found, 1)
			require.Equal(t, test.severity, found[0].Severity)
			require.Contains(t, found[0].Error(), test.want)
			require.Equal(t, test.exit, found[0].Exit())
		})
	}
}

func TestJudge_WithoutProblems(t *testing.T) {
	f := fine()
	require.Empty(t, Judge(f))
	f.InotifyInstances = 128
	require.Empty(t, Judge(f), "one node needs only a few inotify instances")
	f.Engine.MemoryBytes = 15_600 * mega
	require.Empty(t, Judge(f), "a machine with 16 GB reports a little less")
}

func TestJudge_ReportsAllProblems(t *testing.T) {
	f := fine()
	f.Engine.CPUs, f.Disks[0].Free = 2, giga
	f.Ports[0].InUse, f.Ports[1].InUse = true, true
	found := Judge(f)
	require.Len(t, Errors(found), 3)
	require.Len(t, Warnings(found), 1)
	require.Equal(t, Warning, found[3].Severity, "errors come first")
	require.Equal(t, problem.ExitResource, problem.Exit(Errors(found)))
}

func TestJudge_AcceptsTheDocumentedInotifyLimits(t *testing.T) {
	document, err := os.ReadFile("../../../docs/troubleshooting.md")
	require.NoError(t, err)
	limits := regexp.MustCompile(`sysctl fs\.inotify\.max_user_instances=(\d+) fs\.inotify\.max_user_watches=(\d+)`).
		FindSubmatch(document)
	require.NotNil(t, limits)
	f := fine()
	f.Nodes, f.InotifyInstances, f.InotifyWatches = 3, 128, 8192
	require.Equal(t, problem.LowInotify, Judge(f)[0].Code)
	f.InotifyInstances, _ = strconv.Atoi(string(limits[1]))
	f.InotifyWatches, _ = strconv.Atoi(string(limits[2]))
	require.Empty(t, Judge(f))
}

func TestJudge_AcceptsACorrectedClock(t *testing.T) {
	config, err := project.Load(t.TempDir(), nil, nil)
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(config.Local(), 0o755))
	require.NoError(t, os.WriteFile(config.SecretsFile(), nil, 0o600))
	later := time.Now().Add(time.Hour)
	require.NoError(t, os.Chtimes(config.SecretsFile(), later, later))
	facts := fine()
	gathered := Gather(t.Context(), config, nil, engine.ErrNone)
	facts.Now, facts.Latest = gathered.Now, gathered.Latest
	found := Judge(facts)
	require.Len(t, found, 1)
	require.Equal(t, problem.ClockWrong, found[0].Code)
	facts.Now = later
	require.Empty(t, Judge(facts))
}

func TestStateOf(t *testing.T) {
	for text, want := range map[string]EngineState{
		"docker info: exit status 1: Got permission denied while trying to connect": EngineDenied,
		"docker info: Cannot connect to the Docker daemon at unix:///x":             EngineStopped,
		"podman info: exit status 125: Error: something":                            EngineFails,
	} {
		state, _ := StateOf(errors.New(text))
		require.Equal(t, want, state, text)
	}
	state, _ := StateOf(engine.ErrNone)
	require.Equal(t, EngineMissing, state)
}

func TestPorts_InUse(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer func() { _ = listener.Close() }()
	c := &project.Config{Bind: "127.0.0.1", Ports: project.Ports{Postgres: listener.Addr().(*net.TCPAddr).Port}}
	p := Ports(t.Context(), c, nil)[0]
	require.True(t, p.InUse)
	require.Equal(t, os.Getpid(), p.Holder.PID)

	require.NoError(t, listener.Close())
	require.False(t, Ports(t.Context(), c, nil)[0].InUse)
}

func TestPublisherIn_ReadsRanges(t *testing.T) {
	const table = "shop-host-ports\t127.0.0.1:21000-21002->30500-30502/tcp\n"
	require.Equal(t, "shop-host-ports", publisherIn(table, 21001))
	require.Empty(t, publisherIn(table, 21003))
}

func TestListeners(t *testing.T) {
	table := `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:1538 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 4711 1
   1: 0100007F:1538 0100007F:9999 01 00000000:00000000 00:00000000 00000000     0        0 4712 1
`
	inodes := map[string]bool{}
	listeners(bufio.NewScanner(strings.NewReader(table)), 5432, inodes)
	require.Equal(t, map[string]bool{"4711": true}, inodes)
}

func TestPublisherIn(t *testing.T) {
	table := "web\t0.0.0.0:3000->3000/tcp, 127.0.0.1:15432->5432/tcp\ndb\t127.0.0.1:5432->5432/tcp\nidle\t5432/tcp\n"
	require.Equal(t, "db", publisherIn(table, 5432))
	require.Equal(t, "web", publisherIn(table, 3000))
	require.Empty(t, publisherIn(table, 432))
}

func TestFromLsof(t *testing.T) {
	require.Equal(t, Holder{Name: "nc", PID: 12}, fromLsof("p12\ncnc\nf3\n"))
}

func TestJudgeDiskSpace_LeavesTheRestToTheDatabases(t *testing.T) {
	disks := []Disk{{Path: "/data", Free: giga, Device: 1}, {Path: "/engine", Free: giga, Device: 1}}
	findings := JudgeDiskSpace(disks)
	require.Len(t, findings, 1, "both folders are on one disk")
	require.Equal(t, Error, findings[0].Severity)
	require.Contains(t, findings[0].Error(),
		"the databases need the 1000 MB that are free at /data | Free some space: pawskind cleanup")
	disks[0].Free = 3 * giga
	require.Equal(t, Warning, JudgeDiskSpace(disks)[0].Severity)
	disks[0].Free = 6 * giga
	require.Empty(t, JudgeDiskSpace(disks))
}

func TestJudgeDiskSpaceFor_CountsWhatIsWritten(t *testing.T) {
	disks := []Disk{{Path: "/data", Free: 6 * giga}}
	require.Empty(t, JudgeDiskSpaceFor(disks, 4*giga))
	require.ErrorContains(t, JudgeDiskSpaceFor(disks, 5*giga),
		"5000 MB are needed, and 2 GB for the databases, but 6000 MB are free at /data")
}
