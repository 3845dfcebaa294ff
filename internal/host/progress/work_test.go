package progress

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// at returns a clock and a function that advances it.
func at() (now func() time.Time, pass func(time.Duration)) {
	time0 := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	return func() time.Time { return time0 }, func(d time.Duration) { time0 = time0.Add(d) }
}

func TestLeft_UsesEstimatesThenSpeed(t *testing.T) {
	now, pass := at()
	p := newWith(&bytes.Buffer{}, Style{Quiet: true}, now)
	compile, image := p.Expect(510*time.Second), p.Expect(300*time.Second)
	require.Equal(t, 15*time.Minute, p.Left(), "the tasks and the start after them")
	compile.Advance(0, "compiling")
	pass(5 * time.Minute)
	compile.Advance(0.5, "compiling") // 255 s of work took 300 s
	require.InDelta(t, (810.0-255+90)*300/255, p.Left().Seconds(), 1)
	compile.End()
	image.End()
	require.Less(t, p.Left(), 2*time.Minute)
}

func TestThen_ReplacesTheTimeOfAStart(t *testing.T) {
	p := New(&bytes.Buffer{}, Style{Quiet: true})
	p.Expect(15 * time.Second)
	p.Then(20 * time.Second)
	require.Equal(t, 35*time.Second, p.Left())
}

func TestPosition_FollowsTasks(t *testing.T) {
	now, pass := at()
	var out bytes.Buffer
	p := newWith(&out, Style{Symbols: true}, now)
	compile := p.Expect(810 * time.Second)
	compile.Advance(0, "compiling etcd (package 0 of 9)")
	pass(10 * time.Second)
	compile.Advance(0.1, "compiling etcd (package 1 of 9)")
	pass(80 * time.Second)
	compile.Advance(0.5, "compiling etcd (package 5 of 9)")
	compile.End()
	p.Show(50, "Starting the databases")
	p.Finish()
	require.Equal(t, `03:04:05   0% compiling etcd (package 0 of 9); about 15 minutes left
03:05:35  45% compiling etcd (package 5 of 9); about 2 minutes left
03:05:35  95% Starting the databases
`, out.String())
}

func TestEstimate_DoesNotRise(t *testing.T) {
	now, pass := at()
	p := newWith(&bytes.Buffer{}, Style{Quiet: true}, now)
	p.Then(0)
	build := p.Expect(4 * time.Minute)
	build.Advance(0, "step 1")
	pass(time.Minute)
	build.Advance(0.25, "step 2")
	require.Equal(t, "about 3 minutes left", p.estimate())
	pass(time.Minute)
	require.Equal(t, "about 3 minutes left", p.estimate())
	pass(2 * time.Minute)
	require.Equal(t, "slower than estimated", p.estimate())
}

func TestPosition_DoesNotGoBackWhenWorkIsAdded(t *testing.T) {
	now, _ := at()
	var out bytes.Buffer
	p := newWith(&out, Style{}, now)
	p.Show(20, "checking")
	image := p.Expect(90 * time.Second)
	p.Show(-1, "pulling")
	image.End()
	p.Show(-1, "pulled")
	compile := p.Expect(10 * time.Minute)
	p.Then(30 * time.Second)
	p.Show(-1, "compiling")
	compile.End()
	p.Show(-1, "compiled")
	p.Show(100, "started")
	p.Finish()
	require.Equal(t, `03:04:05  20% checking
03:04:05  20% pulling
03:04:05  64% pulled
03:04:05  64% compiling
03:04:05  98% compiled
03:04:05 100% started
`, out.String())
}
