package e2e

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// advice returns the arguments of the command that an error advises.
func advice(t *testing.T, r result, pattern string) string {
	t.Helper()
	match := regexp.MustCompile("pawskind (" + pattern + ")").FindStringSubmatch(r.stderr)
	require.NotNil(t, match, r.all())
	return match[1]
}

// A command that ends halfway, by Ctrl-C or killed, leaves the data from before or the new data, the same in all
// databases. The next start works or names the way back, and the data from before is still there.
func TestInterruptedCommands_LeaveOneState(t *testing.T) {
	in(t, alone, "interruptions")
	write := func(t *testing.T, state string) {
		t.Helper()
		_, err := database(t).Exec(t.Context(),
			fmt.Sprintf("DROP TABLE IF EXISTS state; CREATE TABLE state AS SELECT '%s' AS name", state))
		require.NoError(t, err)
		require.NoError(t, cache(t).Set(t.Context(), "state", state, 0).Err())
		ok(t, "etcdctl", "--", "put", "/app/state", state)
	}
	read := func(t *testing.T) (state string) {
		t.Helper()
		require.NoError(t, database(t).QueryRow(t.Context(), "SELECT name FROM state").Scan(&state))
		cached, err := cache(t).Get(t.Context(), "state").Result()
		require.NoError(t, err)
		require.Equal(t, state, cached)
		require.Equal(t, "/app/state\n"+state+"\n", ok(t, "etcdctl", "--", "get", "/app/state").stdout)
		return state
	}
	replaced := func(t *testing.T) string {
		return regexp.MustCompile(`before-restore\S+`).FindString(ok(t, "snapshot", "list").stdout)
	}
	write(t, "old")
	ok(t, "snapshot", "save", "saved")
	ok(t, "backup", "dumped")
	for _, point := range []struct{ text, command string }{
		{"Copying the databases", "snapshot save other"},
		{"Copying the databases", "backup other"},
		{"Writing postgres.dump", "backup other"},
		{"Writing redis.rdb", "backup other"},
		{"Saving the present data", "restore dumped"},
		{"Reading redis.rdb", "restore dumped"},
		{"Replacing the data", "restore dumped"},
		{"Copying the snapshot", "snapshot restore saved"},
		{"Exchanging the data", "snapshot restore saved"},
		{"Applying the environment", "snapshot restore saved"},
		{"Waiting until the databases accept writes", "resume"},
	} {
		for _, signal := range []os.Signal{os.Interrupt, syscall.SIGKILL} {
			passed := t.Run(fmt.Sprintf("%s at %s, %s", point.command, point.text, signal), func(t *testing.T) {
				write(t, "new")
				if point.command == "resume" {
					ok(t, "pause")
				}
				t.Logf("exit %d", endAt(t, signal, point.text, strings.Fields(point.command+" --yes")...))
				if r := pawskind(t, "up"); r.code != 0 { // some databases can have the new data, and others not
					require.Equal(t, []any{"Replacing the data", syscall.SIGKILL}, []any{point.text, signal}, r.all())
					ok(t, append(strings.Fields(advice(t, r, "restore before-restore[-0-9]+")), "--yes")...)
				}
				if read(t) == "old" {
					ok(t, "snapshot", "restore", replaced(t), "--yes")
				}
				require.Equal(t, "new", read(t))
				for name := replaced(t); name != ""; name = replaced(t) {
					ok(t, "snapshot", "delete", name)
				}
			})
			require.True(t, passed, "the later points need a working stack")
		}
	}
	ok(t, "snapshot", "delete", "saved")
	ok(t, "etcdctl", "--", "del", "/app/state")
}
