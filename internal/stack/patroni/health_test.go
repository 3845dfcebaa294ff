package patroni_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

func seconds(s float64) *float64 { return &s }

// healthy returns the facts of a leader with two standbys that stream.
func healthy() patroni.Facts {
	now := time.Unix(1_800_000_000, 0)
	voters := &patroni.Voters{Leader: "patroni-1", Names: []string{"patroni-2", "patroni-3"}, Quorum: 1}
	return patroni.Facts{Time: now, Voters: voters, Members: []patroni.MemberFacts{
		{
			Name:        "patroni-1",
			State:       "running",
			Role:        "primary",
			Timeline:    2,
			DCSLastSeen: now.Add(-3 * time.Second),
			Standbys: []patroni.Standby{
				{Name: "patroni-2", State: "streaming", SyncState: "quorum"},
				{Name: "patroni-3", State: "streaming", SyncState: "quorum"},
			},
		},
		{Name: "patroni-2", State: "running", Role: "replica", Timeline: 2, LagSeconds: seconds(0)},
		{Name: "patroni-3", State: "running", Role: "replica", Timeline: 2, LagSeconds: seconds(0.8)},
	}}
}

func TestVerdict(t *testing.T) {
	type want struct {
		health, member v1alpha1.Health // member is patroni-3
		reason         string
		leader         string
		summary        string
		message        string // of patroni-3
		active         bool
		synchronous    string
	}
	cases := map[string]struct {
		spec   func(*v1alpha1.PostgresSpec)
		change func(*patroni.Facts)
		want   want
	}{
		"healthy": {want: want{
			v1alpha1.Healthy, v1alpha1.Healthy, v1alpha1.ReasonHealthy, "patroni-1",
			"1 leader + 2 replicas, lag: 0.8s", "", true, v1alpha1.ReasonStandbyAcknowledges,
		}},
		"a replica over a second behind": {
			change: func(f *patroni.Facts) { f.Members[2].LagSeconds = seconds(1) },
			want: want{
				v1alpha1.Degraded, v1alpha1.Degraded, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 1.0s", "is 1.0s behind", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"a replica five seconds behind": {
			change: func(f *patroni.Facts) { f.Members[2].LagSeconds = seconds(5) },
			want: want{
				v1alpha1.Unhealthy, v1alpha1.Unhealthy, v1alpha1.ReasonReplicationLag, "patroni-1",
				"1 leader + 1 replicas, lag: 5.0s", "is 5.0s behind", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"a replica down": {
			change: func(f *patroni.Facts) {
				f.Members[2] = patroni.MemberFacts{Name: "patroni-3", Err: "does not answer"}
				f.Members[0].Standbys = f.Members[0].Standbys[:1]
			},
			want: want{
				v1alpha1.Degraded, v1alpha1.Unhealthy, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 1 replicas, lag: 0.0s", "does not answer", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"a replica that does not stream": {
			change: func(f *patroni.Facts) { f.Members[0].Standbys = f.Members[0].Standbys[:1] },
			want: want{
				v1alpha1.Degraded, v1alpha1.Unhealthy, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 1 replicas, lag: 0.8s", "does not stream from the leader", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"a replica that is being cloned": {
			change: func(f *patroni.Facts) {
				f.Members[2].State, f.Members[2].LagSeconds = "creating replica", nil
			},
			want: want{
				v1alpha1.Degraded, v1alpha1.Unhealthy, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 1 replicas, lag: 0.0s", "PostgreSQL is not running: creating replica", true,
				v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"a replica that catches up": {
			change: func(f *patroni.Facts) { f.Members[0].Standbys[1].State = "catchup" },
			want: want{
				v1alpha1.Degraded, v1alpha1.Degraded, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "is catching up: catchup", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"a replica that streams, beside a half-open connection of its last pod": {
			change: func(f *patroni.Facts) {
				left := patroni.Standby{Name: "patroni-3", State: "startup"}
				f.Members[0].Standbys = append([]patroni.Standby{left}, f.Members[0].Standbys...)
			},
			want: want{
				v1alpha1.Healthy, v1alpha1.Healthy, v1alpha1.ReasonHealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"a replica on another timeline": {
			change: func(f *patroni.Facts) { f.Members[2].Timeline = 1 },
			want: want{
				v1alpha1.Degraded, v1alpha1.Degraded, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "is on timeline 1, the leader on 2", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"no leader": {
			change: func(f *patroni.Facts) { f.Members[0].Role = "replica" },
			want: want{
				v1alpha1.Unhealthy, v1alpha1.Degraded, v1alpha1.ReasonNoLeader, "",
				"0 leader + 3 replicas, lag: 0.8s", "has no leader to follow", false, v1alpha1.ReasonNoLeader,
			},
		},
		"two leaders": {
			change: func(f *patroni.Facts) { f.Members[1].Role = "primary" },
			want: want{
				v1alpha1.Unhealthy, v1alpha1.Degraded, v1alpha1.ReasonSplitBrain, "",
				"2 leader + 1 replicas, lag: 0.8s, several leaders: patroni-1, patroni-2", "has several leaders to follow",
				false, v1alpha1.ReasonNoLeader,
			},
		},
		"no standby acknowledges": {
			change: func(f *patroni.Facts) {
				for i := range f.Members[0].Standbys {
					f.Members[0].Standbys[i].SyncState = "async"
				}
			},
			want: want{
				v1alpha1.Unhealthy, v1alpha1.Healthy, v1alpha1.ReasonNoSynchronousStandby, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s, writes wait: no standby acknowledges", "", false,
				v1alpha1.ReasonNoSynchronousStandby,
			},
		},
		"every standby is stalled": {
			change: func(f *patroni.Facts) {
				f.Members[0].Standbys[0].StalledSeconds, f.Members[0].Standbys[1].StalledSeconds = 2.5, 3
			},
			want: want{
				v1alpha1.Unhealthy, v1alpha1.Healthy, v1alpha1.ReasonNoSynchronousStandby, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s, writes wait: no standby acknowledges", "", false,
				v1alpha1.ReasonNoSynchronousStandby,
			},
		},
		"one of two standbys is stalled": {
			change: func(f *patroni.Facts) { f.Members[0].Standbys[1].StalledSeconds = 3 },
			want: want{
				v1alpha1.Healthy, v1alpha1.Healthy, v1alpha1.ReasonHealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"synchronous mode off": {
			spec: func(s *v1alpha1.PostgresSpec) { s.SynchronousMode = v1alpha1.SynchronousOff },
			want: want{
				v1alpha1.Healthy, v1alpha1.Healthy, v1alpha1.ReasonHealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "", false, v1alpha1.ReasonSynchronousModeOff,
			},
		},
		"paused": {
			change: func(f *patroni.Facts) { f.Members[0].Paused = true },
			want: want{
				v1alpha1.Degraded, v1alpha1.Healthy, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"the leader does not reach etcd": {
			change: func(f *patroni.Facts) { f.Members[0].DCSLastSeen = f.Time.Add(-16 * time.Second) },
			want: want{
				v1alpha1.Degraded, v1alpha1.Healthy, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"a leader that sleeps because its clock was set back": {
			change: func(f *patroni.Facts) { f.Members[0].DCSLastSeen = f.Time.Add(time.Hour) },
			want: want{
				v1alpha1.Degraded, v1alpha1.Healthy, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"the leader's PostgreSQL does not answer": {
			change: func(f *patroni.Facts) { f.Members[0].SQLErr = "does not answer" },
			want: want{
				v1alpha1.Unhealthy, v1alpha1.Healthy, v1alpha1.ReasonNoLeader, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
		"fewer members than in the spec": {
			spec: func(s *v1alpha1.PostgresSpec) { s.Replicas = 4 },
			want: want{
				v1alpha1.Degraded, v1alpha1.Healthy, v1alpha1.ReasonMemberUnhealthy, "patroni-1",
				"1 leader + 2 replicas, lag: 0.8s", "", true, v1alpha1.ReasonStandbyAcknowledges,
			},
		},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			spec := v1alpha1.PostgresSpec{
				Replicas:        3,
				SynchronousMode: v1alpha1.SynchronousQuorum,
				Patroni:         v1alpha1.PatroniSpec{TTL: 30, LoopWait: 10, RetryTimeout: 10},
			}
			if c.spec != nil {
				c.spec(&spec)
			}
			facts := healthy()
			if c.change != nil {
				c.change(&facts)
			}
			component, synchronous, leader := patroni.Verdict(spec, facts)
			require.Equal(t, c.want, want{
				component.Health, component.Members[2].Health, component.Reason, leader,
				component.Summary, component.Members[2].Message, synchronous.Active, synchronous.Reason,
			})
			require.Equal(t, "Patroni Cluster", component.Title)
			require.NotEmpty(t, synchronous.Message)
		})
	}
}

func TestVerdict_ASingleMemberNeedsNoStandby(t *testing.T) {
	spec := v1alpha1.PostgresSpec{
		Replicas: 1, SynchronousMode: v1alpha1.SynchronousOff, Patroni: v1alpha1.PatroniSpec{LoopWait: 10, RetryTimeout: 10},
	}
	facts := healthy()
	facts.Members = facts.Members[:1]
	facts.Members[0].Standbys = nil
	component, synchronous, leader := patroni.Verdict(spec, facts)
	require.Equal(t, v1alpha1.Healthy, component.Health)
	require.Equal(t, "1 leader", component.Summary)
	require.Equal(t, "patroni-1", leader)
	require.False(t, synchronous.Active)
}

func TestVerdict_NamesStreamingMembersOutsideTheQuorum(t *testing.T) {
	asynchronous := func(f *patroni.Facts) { f.Members[0].Standbys[1].SyncState = "async" }
	for name, c := range map[string]struct {
		mode   v1alpha1.SynchronousMode
		change func(*patroni.Facts)
		want   []string
	}{
		"in the quorum":                {v1alpha1.SynchronousQuorum, func(*patroni.Facts) {}, nil},
		"not yet in the quorum":        {v1alpha1.SynchronousQuorum, asynchronous, []string{"patroni-3"}},
		"without quorum one is enough": {v1alpha1.SynchronousOn, asynchronous, nil},
		"it confirms commits before it is a voter": {v1alpha1.SynchronousQuorum, func(f *patroni.Facts) {
			f.Voters.Names = []string{"patroni-2"}
		}, []string{"patroni-3"}},
		"the same without quorum": {v1alpha1.SynchronousOn, func(f *patroni.Facts) {
			asynchronous(f)
			f.Voters.Names = nil
		}, []string{"patroni-2"}},
		"it is catching up": {v1alpha1.SynchronousQuorum, func(f *patroni.Facts) {
			f.Members[0].Standbys[1] = patroni.Standby{Name: "patroni-3", State: "catchup", SyncState: "async"}
		}, nil},
		"it still copies the leader's data": {v1alpha1.SynchronousQuorum, func(f *patroni.Facts) {
			f.Members[0].Standbys[1].SyncState, f.Members[2].State = "async", "creating replica"
		}, nil},
		"a backup streams":          {v1alpha1.SynchronousQuorum, func(f *patroni.Facts) { stream(f, "pg_basebackup") }, nil},
		"a connection is half open": {v1alpha1.SynchronousQuorum, func(f *patroni.Facts) { stream(f, "patroni-3") }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			facts := healthy()
			c.change(&facts)
			_, synchronous, _ := patroni.Verdict(v1alpha1.PostgresSpec{Replicas: 3, SynchronousMode: c.mode}, facts)
			require.True(t, synchronous.Active)
			require.Equal(t, c.want, synchronous.Waiting)
		})
	}
}

// stream adds an asynchronous connection.
func stream(f *patroni.Facts, name string) {
	f.Members[0].Standbys = append(
		f.Members[0].Standbys,
		patroni.Standby{Name: name, State: "streaming", SyncState: "async"},
	)
}

// A client of logical replication, such as Debezium, has no copy that could take over.
func TestVerdict_OnlyMembersConfirm(t *testing.T) {
	facts := healthy()
	facts.Members[0].Standbys = []patroni.Standby{{Name: "debezium", State: "streaming", SyncState: "quorum"}}
	_, synchronous, _ := patroni.Verdict(v1alpha1.PostgresSpec{Replicas: 3}, facts)
	require.False(t, synchronous.Active)
}
