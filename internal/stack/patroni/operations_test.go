package patroni

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestJudge(t *testing.T) {
	running := func(name, role string) MemberFacts { return MemberFacts{Name: name, Role: role, State: "running"} }
	leader := running("patroni-1", "primary")
	leader.Standbys = []Standby{{Name: "patroni-2", SyncState: "quorum"}, {Name: "patroni-3", SyncState: "async"}}
	healthy := Facts{Members: []MemberFacts{leader, running("patroni-2", "replica"), running("patroni-3", "replica")}}
	leaderless := Facts{
		Members: []MemberFacts{
			{Name: "patroni-1", Err: "cut off"},
			running("patroni-2", "replica"),
			running("patroni-3", "replica"),
		},
	}
	split := Facts{Members: []MemberFacts{leader, running("patroni-2", "primary")}}
	for name, c := range map[string]struct {
		operation Operation
		member    string
		facts     Facts
		why       string
		forcible  bool
	}{
		"switchover to Patroni's choice":        {Switchover, "", healthy, "", false},
		"switchover to a synchronous standby":   {Switchover, "patroni-2", healthy, "", false},
		"switchover to an asynchronous standby": {Switchover, "patroni-3", healthy, "may lack some", false},
		"switchover to the leader":              {Switchover, "patroni-1", healthy, "leads already", false},
		"switchover without a leader":           {Switchover, "patroni-2", leaderless, "there is no leader", false},
		"switchover to an unknown member":       {Switchover, "patroni-9", healthy, "not a member", false},
		"failover with a healthy leader":        {Failover, "patroni-2", healthy, "", false},
		"failover that would lose data":         {Failover, "patroni-3", healthy, "may lack acknowledged commits", true},
		"failover without a leader":             {Failover, "patroni-2", leaderless, "it is unknown whether", true},
		"failover without a new leader":         {Failover, "", leaderless, "--to MEMBER", false},
		"failover to one that does not answer":  {Failover, "patroni-1", leaderless, "does not answer", false},
		"reinit of a replica":                   {Reinit, "patroni-3", healthy, "", false},
		"reinit of the leader":                  {Reinit, "patroni-1", healthy, "postgres switchover first", false},
		"reinit without a leader":               {Reinit, "patroni-2", leaderless, "no leader to copy from", false},
		"switchover with two leaders":           {Switchover, "", split, "several members claim", false},
		"failover with two leaders":             {Failover, "patroni-2", split, "several members claim", false},
		"reinit with two leaders":               {Reinit, "patroni-2", split, "several members claim", false},
	} {
		t.Run(name, func(t *testing.T) {
			refusal := Judge(c.operation, c.member, c.facts)
			if c.why == "" {
				require.Nil(t, refusal)
				return
			}
			require.NotNil(t, refusal)
			require.Contains(t, refusal.Why, c.why)
			require.Equal(t, c.forcible, refusal.Forcible)
		})
	}
}
