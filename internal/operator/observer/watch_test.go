package observer

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// Only changes that the reconciler reacts to may trigger it, not every new number.
func TestDigest(t *testing.T) {
	digestOf := func(change func(*Snapshot)) string {
		lag := 0.1
		s := Snapshot{
			Report: health.Report{
				Leader: "patroni-1",
				Components: []health.Component{
					{Name: "postgres", Members: []health.Member{{Name: "patroni-2", LagSeconds: &lag}}},
				},
			},
		}
		s.Postgres.Members = []patroni.MemberFacts{{Name: "patroni-1"}, {Name: "patroni-2"}}
		change(&s)
		return digest(s)
	}
	same := digestOf(func(*Snapshot) {})
	require.Equal(t, same, digestOf(func(s *Snapshot) { *s.Report.Components[0].Members[0].LagSeconds = 0.2 }))
	require.Equal(t, same, digestOf(func(s *Snapshot) { s.Report.Components[0].Members[0].Message = "0.2 s behind" }))
	require.NotEqual(t, same, digestOf(func(s *Snapshot) { s.Report.Leader = "patroni-2" }))
	require.NotEqual(
		t,
		same,
		digestOf(func(s *Snapshot) { s.Postgres.Members[1].PendingRestart = true }),
		"a setting waits for a restart",
	)
	etcdFile := func(size int64) string {
		return digestOf(func(s *Snapshot) {
			s.Etcd.Members = []etcd.MemberFacts{{Name: "etcd-1", ID: 1, LeaderID: 1, DBSize: size}}
		})
	}
	require.Equal(t, etcdFile(1<<20), etcdFile(2<<20))
	require.NotEqual(t, etcdFile(1<<20), etcdFile(100<<20), "a file can shrink")
}

// Even if every probe has to wait for a member, a change must be reported within 5 s. Otherwise more than a second
// must be left.
func TestPause_KeepsTheReportingTime(t *testing.T) {
	require.Equal(t, RestInterval-50*time.Millisecond, pause(RestInterval, 50*time.Millisecond))
	require.Equal(t, minPause, pause(BusyInterval, MemberTimeout), "there is always a pause")
	missed := MemberTimeout + pause(RestInterval, MemberTimeout) // a probe that began before the change
	require.Less(t, missed+MemberTimeout, 4500*time.Millisecond)
	require.LessOrEqual(t, RestInterval+MemberTimeout, 3500*time.Millisecond)
}

// After a member is cut off, it takes seconds until a probe shows it.
func TestBusy(t *testing.T) {
	well := Snapshot{Report: health.Report{Overall: v1alpha1.Healthy}}
	env := &v1alpha1.PawsEnvironment{}
	require.False(t, busy(env, well, time.Minute))
	require.True(t, busy(env, well, time.Second), "something changed")
	require.True(t, busy(env, Snapshot{Report: health.Report{Overall: v1alpha1.Degraded}}, time.Minute))
	env.Spec.Chaos = []v1alpha1.FaultSpec{{Name: "cut"}}
	require.True(t, busy(env, well, time.Minute))
}

func TestLatest_ReturnsTheProbeOfThatEnvironment(t *testing.T) {
	key, probe := types.NamespacedName{Namespace: "shop", Name: "paws"}, &Snapshot{}
	w := NewWatcher(nil)
	w.loops[key] = &loop{cancel: func() {}, latest: probe}
	require.Same(t, probe, w.Latest(key))
	require.Nil(t, w.Latest(types.NamespacedName{Namespace: "blog", Name: "paws"}))
	w.Forget(key)
	require.Nil(t, w.Latest(key))
}
