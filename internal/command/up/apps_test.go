package up

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/problem"
)

func TestOnlyAppsFailed_KeepsTheClusterForSeveralApps(t *testing.T) {
	app := problem.New(problem.AppNotStarted, "web runs, but does not listen")
	require.True(t, onlyAppsFailed(app))
	require.True(t, onlyAppsFailed(problem.List{app, app}))
	require.False(t, onlyAppsFailed(problem.List{app, problem.New(problem.General, "the operator does not start")}))
	require.False(t, onlyAppsFailed(errors.New("no connection")))
	require.False(t, onlyAppsFailed(nil))
}
