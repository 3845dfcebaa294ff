package session

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/dev"
	"github.com/paws360/pawskind/internal/command/dev/names"
)

func TestNoteUnclear_EndsWhenItsAdviceIsFollowed(t *testing.T) {
	notes := func(command ...string) (lines []string) {
		hosts := []names.Host{{Names: []string{"redis"}, Address: "127.77.0.2"}}
		variables := map[string]string{"CACHE": "redis", "CACHE_PASSWORD": "redis"}
		_, unclear := dev.Environment(variables, command[0], 80, "", hosts, names.Hooks{})
		s := Session{Options: Options{Command: command}, show: func(e Event) { lines = append(lines, e.Text) }}
		s.noteUnclear("api", unclear)
		return lines
	}
	require.Equal(t, []string{
		"CACHE is unchanged. If redis is a host there, this program needs the address 127.77.0.2 instead.",
		"To set a variable here: pawskind dev api -- env CACHE=VALUE COMMAND",
	}, notes("flask", "run"))
	require.Empty(t, notes("env", "CACHE=127.77.0.2", "flask", "run"))
	require.Empty(t, notes("node", "server.js"), "its hook resolves the name")
}
