package preflight

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/datadir"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/engine/enginetest"
	"github.com/paws360/pawskind/internal/host/project"
)

func TestJudgeRootless_RefusesWhatWouldFailLate(t *testing.T) {
	e := &engine.Engine{Kind: "podman", Rootless: true, CgroupVersion: "2"}
	f := Facts{Engine: e, EngineState: EngineWorks, FirstOpenPort: 1024, Ports: []Port{{Number: 5432}}}
	require.Empty(t, Errors(judgeRootless(f)))

	f.Ports = append(f.Ports, Port{Number: 80, Purpose: "web", Key: "apps.web.hostPort"})
	require.ErrorContains(t, Errors(judgeRootless(f)), "cannot publish port 80 of web")

	e.Undelegated = []string{"cpu"}
	require.ErrorContains(t, Errors(judgeRootless(f)), "Delegate=yes")
}

func TestJudgeFolders_OnADriveOfWindows(t *testing.T) {
	findings := judgeFolders(Facts{ProjectSystem: datadir.WindowsDrive})
	require.Empty(t, Errors(findings), "the data goes to a volume")
	require.ErrorContains(t, Warnings(findings), "do not notice saved files")
	require.ErrorContains(t, Errors(judgeFolders(Facts{DataSystem: datadir.WindowsDrive})), "Remove the setting dataIn")
}

func TestDisks_MeasuresTheVirtualMachine(t *testing.T) {
	e := enginetest.New(t, "docker", "'image ls'*) echo redis:1 ;; run*) echo ' 1000000000' ;;")
	e.InMachine, e.Root = true, "/var/lib/docker"
	found := JudgeDiskSpace(Disks(t.Context(), &project.Config{DataDir: t.TempDir()}, e.Engine))
	require.ErrorContains(t, Errors(found), "1000 MB that are free at the virtual machine of docker")
}
