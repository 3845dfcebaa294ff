package observer

import (
	"context"
	"slices"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/health"
)

const (
	// tick is how often the clock is read.
	tick = time.Second
	// latestTick is more than a slow machine needs for that. After a longer time, the machine was paused.
	latestTick = 15 * time.Second
	// clockTolerance is how much the clock may differ from the time that has passed. Time servers correct it a little.
	clockTolerance = 3 * time.Second
	// gapShown is for how long reports have the last gap.
	gapShown = time.Hour
)

// findGap returns what has interrupted the machine between two ticks: passed is the time that its processes saw, and
// clock how much its clock has advanced. It returns nil if nothing has.
func findGap(passed, clock time.Duration) *health.Gap {
	jump := clock - passed
	switch {
	case jump < -clockTolerance:
		return &health.Gap{Kind: health.ClockSetBack, Seconds: -jump.Seconds()}
	case jump > clockTolerance:
		return &health.Gap{Kind: health.Slept, Seconds: jump.Seconds()}
	case passed > latestTick:
		return &health.Gap{Kind: health.WasPaused, Seconds: passed.Seconds()}
	}
	return nil
}

// watchClock looks for gaps until the context ends. It does nothing else, because probes can take long without one.
// After a gap, it wakes Patroni: a loop that waits for a time would wait for as long as the clock was set back. Nothing
// is restarted.
func (o *Observer) watchClock(ctx context.Context, env func() *v1alpha1.PawsEnvironment) {
	previous := time.Now()
	for {
		if sleep.For(ctx, tick) != nil {
			return
		}
		now := time.Now()
		// Sub uses the monotonic clock, unless Round has removed its reading.
		if gap := findGap(now.Sub(previous), now.Round(0).Sub(previous.Round(0))); gap != nil {
			gap.Until = now.UTC()
			gap.Woken = o.wake(ctx, env())
			o.gaps.Store(client.ObjectKeyFromObject(env()), gap)
		}
		previous = now
	}
}

// lastGap returns the last gap of an environment within the last hour, or nil.
func (o *Observer) lastGap(env *v1alpha1.PawsEnvironment) *health.Gap {
	found, _ := o.gaps.Load(client.ObjectKeyFromObject(env))
	if gap, _ := found.(*health.Gap); gap != nil && o.now().Sub(gap.Until) < gapShown {
		return gap
	}
	return nil
}

// wake makes Patroni on every member run its loop now. It returns the members that have answered.
func (o *Observer) wake(ctx context.Context, env *v1alpha1.PawsEnvironment) []string {
	ctx, cancel := context.WithTimeout(ctx, MemberTimeout)
	defer cancel()
	secrets, err := o.Credentials(ctx, env)
	if err != nil {
		return nil
	}
	answered := make([]string, env.Spec.Postgres.Replicas)
	var wg sync.WaitGroup
	for i := range answered {
		wg.Go(func() {
			member := naming.Member(naming.Postgres, int32(i)+1)
			passwords := secrets.CurrentAndPrevious(naming.KeyPatroniPassword)
			if o.Postgres.Wake(ctx, env.Namespace, member, passwords) == nil {
				answered[i] = member
			}
		})
	}
	wg.Wait()
	return slices.DeleteFunc(answered, func(member string) bool { return member == "" })
}
