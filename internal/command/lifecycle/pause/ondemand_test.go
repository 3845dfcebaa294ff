package pause

import (
	"context"
	"errors"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
)

var errThaw = errors.New("the nodes would be thawed")

// pausedProject is a workspace that fails with errThaw at the first step of a thaw.
type pausedProject struct {
	Workspace
	config *project.Config
}

func (w pausedProject) Config() *project.Config { return w.config }

func (pausedProject) OwnCluster(context.Context) (*cluster.Owned, []cluster.Node, error) {
	return nil, nil, errThaw
}

// onWrite calls a function for each line of progress.
type onWrite func()

func (f onWrite) Write(line []byte) (int, error) {
	f()
	return len(line), nil
}

func TestThawWhenFree_WaitsForTheCommandThatHoldsTheLock(t *testing.T) {
	for name, c := range map[string]struct {
		resumed, interrupted bool
		want                 error
	}{
		"the other command ends":            {want: errThaw},
		"it has resumed the stack":          {resumed: true},
		"the user interrupts, and it stays": {interrupted: true, want: context.Canceled},
	} {
		t.Run(name, func(t *testing.T) {
			config := &project.Config{Name: "shop", Root: t.TempDir()}
			unlock, err := config.Lock()
			require.NoError(t, err)
			defer unlock()
			require.NoError(t, os.WriteFile(config.PausedFile(), nil, 0o600))
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			waited := false
			p := progress.New(onWrite(func() {
				waited = true
				if c.interrupted {
					interrupt()
					return
				}
				if c.resumed {
					config.ForgetPause()
				}
				unlock()
			}), progress.Style{})
			require.Equal(t, c.want, thawWhenFree(ctx, pausedProject{config: config}, p))
			require.True(t, waited)
		})
	}
}
