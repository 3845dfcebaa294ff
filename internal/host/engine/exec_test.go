package engine_test

import (
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/engine/enginetest"
)

const node = engine.Container("node")

func TestExec_PassesTheWholeInput(t *testing.T) {
	for _, input := range []string{"a", strings.Repeat("row\n", 100_000)} {
		e := enginetest.New(t, "docker", "'exec -i node cat') cat ;;")
		var out strings.Builder
		require.NoError(t, e.Exec(t.Context(), engine.Process{Target: node, In: strings.NewReader(input), Out: &out}, "cat"))
		require.Equal(t, input, out.String())
	}
}

func TestExec_DoesNotAttachAnEmptyInput(t *testing.T) {
	for _, in := range []io.Reader{nil, strings.NewReader("")} {
		e := enginetest.New(t, "docker", "")
		require.NoError(t, e.Exec(t.Context(), engine.Process{Target: node, In: in}, "cat"))
		require.Equal(t, "exec node cat\n", e.Calls())
	}
}

func TestExec_ReportsAnInputThatFailsAtOnce(t *testing.T) {
	e := enginetest.New(t, "docker", "")
	cause := errors.New("no such image")
	require.ErrorIs(t, e.Exec(t.Context(), engine.Process{Target: node, In: iotest.ErrReader(cause)}, "cat"), cause)
	require.Empty(t, e.Calls())
}
