package patroni_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

func TestFailoverObstacle(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*patroni.Facts)
		want   string
	}{
		"healthy": {func(*patroni.Facts) {}, ""},
		"one standby is enough": {func(f *patroni.Facts) {
			f.Members[1].Err = "does not answer"
			f.Voters.Names, f.Voters.Quorum = []string{"patroni-3"}, 0
		}, ""},
		"a lost standby is still a voter": {func(f *patroni.Facts) {
			f.Members[1].Err = "does not answer"
		}, "Patroni's election would wait for patroni-2"},
		"the standbys have just returned": {func(f *patroni.Facts) {
			f.Voters.Names, f.Voters.Quorum = nil, 0
		}, "Patroni has not yet recorded patroni-2 or patroni-3 as a synchronous standby"},
		"the voters are those of the leader before": {func(f *patroni.Facts) {
			f.Voters.Leader, f.Voters.Names = "patroni-2", []string{"patroni-1", "patroni-3"}
		}, "Patroni has not yet recorded patroni-2 or patroni-3 as a synchronous standby"},
		"the voters are unknown": {func(f *patroni.Facts) {
			f.Voters = nil
		}, "Patroni's synchronous standbys could not be read from etcd"},
		"no leader": {func(f *patroni.Facts) { f.Members[0].Role = "replica" }, "PostgreSQL has 0 leaders"},
		"paused":    {func(f *patroni.Facts) { f.Members[0].Paused = true }, "Patroni is paused"},
		"the lock has ended while the machine slept": {func(f *patroni.Facts) {
			f.Members[0].Unlocked = true
		}, "no member holds the leader lock in etcd"},
		"the leader's loop hangs after the clock was set back": {func(f *patroni.Facts) {
			f.Members[0].DCSLastSeen = f.Time.Add(time.Hour)
		}, "patroni-1 has not renewed the leader lock in etcd"},
		"the standbys' loops hang": {func(f *patroni.Facts) {
			f.Members[1].DCSLastSeen, f.Members[2].DCSLastSeen = f.Time.Add(time.Hour), f.Time.Add(-time.Hour)
		}, "no standby of PostgreSQL is up to date"},
		"no standby acknowledges commits": {func(f *patroni.Facts) {
			f.Members[0].Standbys[0].SyncState, f.Members[0].Standbys[1].SyncState = "async", "potential"
		}, "no standby of PostgreSQL is up to date"},
	} {
		t.Run(name, func(t *testing.T) {
			facts := healthy()
			test.change(&facts)
			spec := v1alpha1.PostgresSpec{
				Replicas: 3, SynchronousMode: v1alpha1.SynchronousQuorum,
				Patroni: v1alpha1.PatroniSpec{LoopWait: 10, RetryTimeout: 10},
			}
			require.Equal(t, test.want, patroni.FailoverObstacle(spec, facts))
		})
	}
}

func TestFailoverObstacle_NeedsNoVotersWithoutSynchronousMode(t *testing.T) {
	facts := healthy()
	facts.Voters = &patroni.Voters{}
	spec := v1alpha1.PostgresSpec{SynchronousMode: v1alpha1.SynchronousOff, Patroni: v1alpha1.PatroniSpec{LoopWait: 10}}
	require.Empty(t, patroni.FailoverObstacle(spec, facts))
}
