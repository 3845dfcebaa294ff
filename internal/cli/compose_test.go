package cli

import (
	"bytes"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

func TestProvider_TellsDockerComposeAndNeverAgreesToALoss(t *testing.T) {
	var out bytes.Buffer
	load := func() (*App, error) { return New(NewUI(true), &project.Config{}, "v1"), nil }
	busy := true
	err := Provider{Project: "shop", Out: &out}.Run(t.Context(), load, func(a *App) error {
		if busy { // another service of the project starts the databases
			busy = false
			return problem.New(problem.Busy, "busy")
		}
		a.Note("12:00:01  10%% Starting\nReady")
		return a.ConfirmLoss("Your objects are lost. Continue?")
	})
	var status problem.Status
	require.True(t, errors.As(err, &status))
	require.Equal(t, `{"type":"info","message":"10% Starting"}
{"type":"info","message":"Ready"}
{"type":"error","message":"[CLI] ERR_CLI_003: nothing was done. Your objects are lost. | `+
		`Run pawskind up --databases-only, then start again"}
`, out.String())
}
