package budget

import (
	"context"
	"errors"
	"math"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/problem"
)

func TestRun_NamesFileAndLimit(t *testing.T) {
	for limit, charge := range map[Limit]func(*Budget){
		Steps: func(b *Budget) { b.Steps(math.MaxInt) },
		Bytes: func(b *Budget) { b.Bytes(MaxBytes / 3) },
		Depth: func(b *Budget) { b.Nest() },
	} {
		_, err := Run("outer", func(b *Budget) (int, error) {
			b.In("earlier")()
			defer b.In("inner")()
			for {
				charge(b)
			}
		})
		require.Equal(t, &Error{"inner", limit}, err)
		require.Equal(t, problem.ExitValidation, problem.Exit(Explain(problem.ComposeInvalid, err)))
	}
}

func TestRun_FailsIfALibraryRecovers(t *testing.T) {
	result, err := Run("a", func(b *Budget) (string, error) {
		func() {
			defer func() { _ = recover() }()
			b.Steps(MaxSteps + 1)
		}()
		return "incomplete", nil
	})
	require.EqualError(t, err, "a exceeds the limit of 1,000,000 steps")
	require.Empty(t, result)
}

func TestRun_PassesOnOtherPanics(t *testing.T) {
	require.PanicsWithValue(t, "bug", func() { _, _ = Run("a", func(*Budget) (int, error) { panic("bug") }) })
}

var errEnded = errors.New("the command has ended")

// guarded runs a command for a number of ticks, of which each adds to the usage. It reads a file if one is named.
func guarded(ctx context.Context, file string, ticks int, each usage) error {
	clock, stopped := make(chan time.Time), make(chan struct{})
	defer close(stopped)
	if file != "" {
		defer Watch("the file of an outer reader")()
		defer Watch(file)()
	}
	now := usage{heap: 5 * MaxMemory, cpu: time.Hour} // earlier work does not count
	return guard(ctx, func() error {
		for range ticks {
			select {
			case clock <- time.Time{}:
			case <-stopped:
			}
		}
		return errEnded
	}, clock, func() usage {
		now = usage{now.heap + each.heap, now.stack + each.stack, now.cpu + each.cpu}
		return now
	})
}

func TestGuard_StopsOnlyAReaderBeyondALimit(t *testing.T) {
	const long = int(2 * MaxCPU / interval)
	for name, c := range map[string]struct {
		file  string
		ticks int
		each  usage
		want  error
	}{
		"memory":                {"a", 20, usage{heap: MaxMemory / 10}, &Error{"a", Memory}},
		"stack":                 {"a", 20, usage{stack: maxStack / 10}, &Error{"a", Stack}},
		"CPU":                   {"a", long, usage{cpu: interval}, &Error{"a", CPU}},
		"overloaded machine":    {"a", long, usage{cpu: interval / 10}, errEnded},
		"CPU of other work":     {"a", 100, usage{cpu: 64 * interval}, errEnded},
		"work without a reader": {"", long, usage{heap: MaxMemory, cpu: interval}, errEnded},
	} {
		require.Equal(t, c.want, guarded(t.Context(), c.file, c.ticks, c.each), name)
	}
}

func TestGuard_LeavesAReaderAfterAnInterrupt(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	const ticks = int(grace / interval)
	require.ErrorIs(t, guarded(ctx, "a", 2*ticks, usage{}), context.Canceled)
	require.Equal(t, errEnded, guarded(ctx, "a", ticks/2, usage{}), "a reader that ends soon is waited for")
	require.Equal(t, errEnded, guarded(ctx, "", 2*ticks, usage{}), "so is other work")
}

func TestGuard_WaitsForAReaderThatTidiesUp(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	clock := make(chan time.Time)
	tick := func() {
		for range 2 * grace / interval {
			clock <- time.Time{}
		}
	}
	require.NoError(t, guard(ctx, func() error {
		cancel()
		tick()
		defer Watch("a")()
		tick()
		return nil
	}, clock, measure))
}

func TestMeasure_SeesLiveMemory(t *testing.T) {
	kept := make([]byte, 32<<20)
	runtime.GC()
	used := measure()
	require.GreaterOrEqual(t, used.heap, int64(len(kept)))
	require.Positive(t, used.stack)
	runtime.KeepAlive(kept)
}
