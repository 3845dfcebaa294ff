package test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci"
)

// alive returns the files in the folder whose process is still running. Each file contains a
// process id.
func alive(t *testing.T, folder string) []string {
	t.Helper()
	files, err := filepath.Glob(filepath.Join(folder, "*"))
	require.NoError(t, err)
	var list []string
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		stat, err := os.ReadFile("/proc/" + strings.TrimSpace(string(content)) + "/stat")
		if err == nil && !strings.Contains(string(stat), ") Z ") {
			list = append(list, filepath.Base(file))
		}
	}
	return list
}

// family returns a step that starts processes in every way that makes them hard to find.
func family(folder string) string {
	return `
- name: family
  run: |
    echo $$ > ` + folder + `/shell
    sleep 1000 & echo $! > ` + folder + `/background
    nohup sleep 1000 >/dev/null 2>&1 & echo $! > ` + folder + `/nohup
    setsid sh -c 'echo $$ > ` + folder + `/session; sleep 1000 & echo $! > ` + folder + `/below; wait' &
    (trap '' INT TERM; echo $BASHPID > ` + folder + `/deaf; while true; do sleep 1; done) &
    while [ $(ls ` + folder + ` | wc -l) -lt 6 ]; do sleep 0.05; done
    echo "all are there"`
}

func TestCancel_LeavesNoProcess(t *testing.T) {
	folder := t.TempDir()
	w := repository(
		t,
		ci1(
			family(
				folder,
			)+"\n    sleep 1000; echo never\n"+
				"- {name: cleanup, if: always(), run: echo cleaned up}\n- {name: next, run: echo never}",
		),
		nil,
	)
	ctx, cancel := context.WithCancel(t.Context())
	w.onEvent = func(e ci.Event) {
		if e.Kind == ci.Line && e.Text == "all are there" {
			require.Len(t, alive(t, folder), 6)
			cancel()
		}
	}
	w.run(t, ctx)
	require.Empty(t, alive(t, folder))
	require.Equal(t, ci.Cancelled, w.job(t, "job").Conclusion)
	require.Contains(t, w.log(t, "job"), "cleaned up")
	require.NotContains(t, w.log(t, "job"), "never")
}

// As on GitHub, a step whose condition also holds after a cancellation is not stopped.
func TestCancel_LetsStepsFinishThatAlwaysRun(t *testing.T) {
	w := repository(t, ci1(`
- if: always()
  run: |
    echo started
    sleep 0.5
    echo finished
- {if: cancelled(), run: echo told}
- run: echo never`), nil)
	ctx, cancel := context.WithCancel(t.Context())
	w.onEvent = func(e ci.Event) {
		if e.Kind == ci.Line && e.Text == "started" {
			cancel()
		}
	}
	w.run(t, ctx)
	require.Equal(t, ci.Cancelled, w.job(t, "job").Conclusion)
	require.Contains(t, w.log(t, "job"), "finished")
	require.Contains(t, w.log(t, "job"), "told")
	require.NotContains(t, w.log(t, "job"), "never")
}

func TestRun_LeavesNoProcess(t *testing.T) {
	folder := t.TempDir()
	repository(t, ci1(family(folder)+"\n- run: test -d /proc/$(cat "+folder+"/background)"), nil).run(t, t.Context()).
		passed(t)
	require.Empty(t, alive(t, folder))
}

func TestRun_KeepsBackgroundProcessesForLaterSteps(t *testing.T) {
	repository(t, ci1(`
- run: |
    (while true; do echo tick; sleep 0.05; done) &
    echo $! > pid
- run: sleep 0.5; kill -0 "$(cat pid)"`), nil).run(t, t.Context()).passed(t)
}
