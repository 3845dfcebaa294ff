package images

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/test/need"
	"github.com/paws360/pawskind/test/slice"
)

// withLateThreads runs install.py as on a busy machine: a thread of rattler that has delivered its result is still in
// Python's code when Python shuts down.
const withLateThreads = `
import asyncio, runpy, sys, threading, time

wake = asyncio.SelectorEventLoop._write_to_self
def wake_and_stay(loop):
    wake(loop)
    while threading.get_ident() != threading.main_thread().ident:
        time.sleep(0.01)
asyncio.SelectorEventLoop._write_to_self = wake_and_stay

class SlowShutdown:
    def __del__(self, sleep=time.sleep):
        sleep(1)
sys.modules["slow_shutdown"] = SlowShutdown()

runpy.run_path("install.py", run_name="__main__")
`

func TestCondaInstaller_EndsWithItsOwnResultOnABusyMachine(t *testing.T) {
	slice.Of(t, "images")
	used, err := engine.Detect(t.Context(), "auto")
	if err != nil {
		need.Missing(t, "no container engine: ", err)
	}
	b := &Builder{Engine: used, Root: "../../..", Progress: progress.New(t.Output(), progress.Style{})}
	ref, err := b.EnsureImage(t.Context(), Image{
		Name: "fixtures/conda-installer", Context: "images/packages", Suite: "trixie", Target: "installed",
		Args: map[string]string{"CONDA": "zlib"},
	})
	require.NoError(t, err)

	install := func(name string) string {
		const script = `[ -s .ca-bundle.crt ] && export SSL_CERT_FILE=/tmp/.ca-bundle.crt
python3 -c "$1" /again /opt/conda "$2" 2>&1
echo "status $?" && ls /again/opt/conda/lib || true`
		out, err := used.Output(t.Context(), "run", "--rm", "--workdir=/tmp", ref,
			"sh", "-c", script, "sh", withLateThreads, name)
		require.NoError(t, err)
		return string(out)
	}
	require.Regexp(t, `(?s)status 0\n.*libz\.so`, install("zlib"))
	// The error of a build quotes its last line.
	require.Regexp(t, `No candidates were found for zlib.*\s+status 1\n$`, install("zlib=999"))
}
