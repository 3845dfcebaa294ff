package e2e

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/sleep"
)

// startPawskind starts a command without waiting for it.
func startPawskind(t *testing.T, args ...string) *exec.Cmd {
	t.Helper()
	c := exec.CommandContext(t.Context(), filepath.Join(checkout, "bin/pawskind"), args...)
	c.Dir, c.Env = home, os.Environ()
	require.NoError(t, c.Start())
	return c
}

// endAt sends a signal to a command when it prints a text, and returns its exit status.
func endAt(t *testing.T, signal os.Signal, text string, arguments ...string) int {
	t.Helper()
	return whenItPrints(t, text, func(p *os.Process) { require.NoError(t, p.Signal(signal)) }, arguments...)
}

// whenItPrints calls a function when a command prints a text, and returns the command's exit status.
func whenItPrints(t *testing.T, text string, do func(*os.Process), arguments ...string) int {
	t.Helper()
	command := exec.CommandContext(t.Context(), filepath.Join(checkout, "bin/pawskind"), arguments...)
	command.Dir = home
	stderr, err := command.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, command.Start())
	seen := false
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		if !seen && strings.Contains(lines.Text(), text) {
			seen = true
			do(command.Process)
		}
	}
	_ = command.Wait()
	require.True(t, seen, "%v never prints %q", arguments, text)
	return command.ProcessState.ExitCode()
}

// result is the result of a command.
type result struct {
	code           int
	stdout, stderr string
	took           time.Duration
}

// all returns everything that the command printed.
func (r result) all() string { return r.stdout + r.stderr }

// pawskind runs the program in the tests' project.
func pawskind(t *testing.T, args ...string) result {
	t.Helper()
	return command(t, home, nil, filepath.Join(checkout, "bin/pawskind"), args...)
}

func command(t *testing.T, folder string, env []string, name string, args ...string) result {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Minute)
	defer cancel()
	c := exec.CommandContext(ctx, name, args...)
	c.Cancel = func() error { return c.Process.Signal(os.Interrupt) } // lets the command clean up
	c.WaitDelay = time.Minute
	c.Dir, c.Env = folder, append(os.Environ(), env...)
	var stdout, stderr bytes.Buffer
	c.Stdout, c.Stderr = &stdout, &stderr
	start := time.Now()
	err := c.Run()
	r := result{stdout: stdout.String(), stderr: stderr.String(), took: time.Since(start)}
	r.code = c.ProcessState.ExitCode()
	recorded.output(filepath.Base(name), args, r.all())
	if err != nil && c.ProcessState == nil {
		t.Fatalf("running %s: %v", name, err)
	}
	t.Logf("%s %s: exit %d after %.1fs", filepath.Base(name), strings.Join(args, " "), r.code, r.took.Seconds())
	return r
}

// pathWithEngine returns a PATH variable with which a shell script runs before each call of the engine. The script can
// change the arguments, or call $engine itself.
func pathWithEngine(t *testing.T, script string) string {
	t.Helper()
	program, err := exec.LookPath(engineName)
	require.NoError(t, err)
	folder, text := t.TempDir(), fmt.Appendf(nil, "#!/bin/sh\nengine=%q\n%s\nexec \"$engine\" \"$@\"\n", program, script)
	require.NoError(t, os.WriteFile(filepath.Join(folder, engineName), text, 0o755))
	return "PATH=" + folder + ":" + os.Getenv("PATH")
}

// ok runs pawskind and requires exit status 0.
func ok(t *testing.T, args ...string) result {
	t.Helper()
	r := pawskind(t, args...)
	require.Zero(t, r.code, "pawskind %v:\n%s", args, r.all())
	return r
}

// longTimeout limits a wait whose duration the test does not judge.
const longTimeout = 3 * time.Minute

// eventually polls a condition until it is true, with a timeout.
func eventually(t *testing.T, within time.Duration, what string, check func() bool) {
	t.Helper()
	require.True(t, becomes(t, within, check), "not within %s: %s", within, what)
}

// becomes reports whether a condition becomes true in time. Unlike testify's Eventually, it checks in the test's own
// goroutine: a check that fails after the end of its test would end the tests after it, too.
func becomes(t *testing.T, within time.Duration, check func() bool) bool {
	t.Helper()
	deadline := time.Now().Add(within)
	for began := time.Now(); !check(); began = time.Now() {
		// Most checks start a program. Without a longer pause, they would take half a core from the stack.
		pause := min(max(2*time.Since(began), 200*time.Millisecond), 2*time.Second)
		if time.Now().After(deadline) || sleep.For(t.Context(), pause) != nil {
			return false
		}
	}
	return true
}

// keep saves a file for a person to review, if PAWSKIND_E2E_PICTURES names a folder.
func keep(t *testing.T, name string, content []byte) {
	t.Helper()
	folder := os.Getenv("PAWSKIND_E2E_PICTURES")
	if folder == "" {
		return
	}
	require.NoError(t, os.MkdirAll(folder, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(folder, name), content, 0o644))
}

// changeConfig replaces a text in the project's pawskind.yaml. The returned function, or the test's end, puts it back.
func changeConfig(t *testing.T, from, to string) (restore func()) {
	t.Helper()
	file := filepath.Join(home, "pawskind.yaml")
	before, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(before), from)
	require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(before), from, to, 1)), 0o644))
	restore = func() { require.NoError(t, os.WriteFile(file, before, 0o644)) }
	t.Cleanup(restore)
	return restore
}
