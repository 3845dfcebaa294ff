package replication

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const one, two, three = "redis-1", "redis-2", "redis-3"

func view(master string, epoch int64, flags string) View {
	return View{Master: master, Epoch: epoch, Flags: flags, Replicas: 2, Answered: 300 * time.Millisecond}
}

func TestRole(t *testing.T) {
	cases := map[string]struct {
		host, previous string
		views          []View
		role           Role
		lost           bool
	}{
		"the first member of a new set": {host: one, role: Role{Master: one}},
		"another member of a new set":   {host: two, role: Role{Master: one}},
		"a new member follows the master": {
			host: "redis-4", views: []View{view(three, 5, "master")}, role: Role{Master: three},
		},
		"the old master follows the new": {
			host: one, previous: one, views: []View{view(two, 5, "master")}, role: Role{Master: two},
		},
		"the newest configuration wins": {
			host: one, previous: one, role: Role{Master: three},
			views: []View{view(one, 4, "master"), view(one, 4, "master"), view(three, 5, "master")},
		},
		"the master returns": {
			host: one, previous: one, views: []View{view(one, 4, "master")}, role: Role{Master: one, Unconfirmed: true},
		},
		"the master returns during an election": {
			host: one, previous: one, role: Role{Master: one, Unconfirmed: true},
			views: []View{view(one, 4, "s_down,o_down,master,failover_in_progress")},
		},
		"the master returns and no Sentinel answers": {
			host: two, previous: two, role: Role{Master: two, Unconfirmed: true},
		},
		"a replica returns and no Sentinel answers": {host: one, previous: three, role: Role{Master: three}},
		"the master has lost its data": {
			host: one, views: []View{view(one, 4, "master")}, role: Role{Master: one}, lost: true,
		},
	}
	for name, c := range cases {
		start := Start{Host: c.host, First: one, Previous: c.previous, Views: Views{len(c.views), c.views}}
		require.Equal(t, c.role, start.Role(), name)
		require.Equal(t, c.lost, start.LostData(), name)
		require.Equal(t, name == "a replica returns and no Sentinel answers", start.AskAgain(), name)
	}
}

func TestStart_ReplicasOverruleOutdatedFiles(t *testing.T) {
	start := Start{Host: one, First: one, Previous: one, Views: Views{1, []View{view(one, 4, "master")}}}
	require.False(t, start.LostData())
	start.Outdated = true
	require.True(t, start.LostData())
	start.Views = Views{}
	require.True(t, start.AskAgain(), "only the Sentinels know who has the data")
}

func TestReturningMaster(t *testing.T) {
	healthy := view(one, 4, "master")
	electing := view(one, 4, "master,failover_in_progress")
	late := healthy
	late.Answered = 4 * time.Second
	cases := map[string]struct {
		asked   int
		answers []View
		waited  time.Duration
		verdict Verdict
	}{
		"every Sentinel confirms it":           {3, []View{healthy, healthy, healthy}, 0, Accept},
		"one has not reached it yet":           {3, []View{healthy, healthy, late}, 0, Wait},
		"one is electing another master":       {3, []View{healthy, healthy, electing}, 0, Wait},
		"one considers it down":                {3, []View{healthy, healthy, view(one, 4, "s_down,master")}, 0, Wait},
		"one does not answer":                  {3, []View{healthy, healthy}, 9 * time.Second, Wait},
		"a majority is enough after a while":   {3, []View{healthy, healthy}, 10 * time.Second, Accept},
		"one that knows a newer master counts": {3, []View{healthy, healthy, view(two, 5, "master")}, time.Minute, Follow},
		"one that knows an older one does not": {3, []View{healthy, healthy, view(two, 3, "master")}, 0, Wait},
		"no Sentinel exists":                   {0, nil, 0, Wait},
		"too few Sentinels to elect another":   {1, []View{late}, 10 * time.Second, AcceptUnlessReplaced},
		"it is cut off from all Sentinels":     {3, nil, 10 * time.Second, AcceptUnlessReplaced},
		"a majority that does not confirm it":  {2, []View{late, late}, time.Hour, Wait},
	}
	for name, c := range cases {
		facts := Returning{
			Host: one, Views: Views{c.asked, c.answers}, Sentinels: 3, DownAfter: 5 * time.Second, Waited: c.waited,
		}
		require.Equal(t, c.verdict, facts.Judge(), name)
	}
}

func TestProgress(t *testing.T) {
	for progress, complete := range map[Progress]bool{
		{Attached: 2, Synced: 2, Candidates: 2}: true,
		{Attached: 2, Synced: 2, Candidates: 0}: true,
		{Attached: 2, Synced: 1, Candidates: 2}: false,
		{Attached: 1, Synced: 1, Candidates: 2}: false, // Sentinel could promote one that is not connected
		{}:                                      false,
	} {
		require.Equal(t, complete, progress.Complete(), "%+v", progress)
	}
}

func TestFollowed(t *testing.T) {
	follower := func(master, link string) Status {
		return readStatus(ParseInfo("role:slave\r\nmaster_host:" + master + "\r\nmaster_link_status:" + link + "\r\n"))
	}
	for name, c := range map[string]struct {
		servers []Status
		master  string
	}{
		"all replicas know it":                  {[]Status{follower(two, "up"), {Role: master}, follower(two, "up")}, two},
		"the replicas follow different masters": {[]Status{follower(two, "up"), follower(three, "up")}, ""},
		"the replicas are not connected":        {[]Status{follower(two, "down")}, ""},
		"there is none":                         {nil, ""},
	} {
		require.Equal(t, c.master, Followed(c.servers), name)
	}
}

func TestOverrule(t *testing.T) {
	other := view(two, 4, "master")
	for name, c := range map[string]struct {
		answers []View
		master  string
	}{
		"both others know another master": {[]View{other, other}, two},
		"they agree with it":              {[]View{view(one, 4, "master"), view(one, 4, "master")}, ""},
		"only one answers":                {[]View{other}, ""},
		"they differ":                     {[]View{other, view(three, 4, "master")}, ""},
		"its own state is newer":          {[]View{view(two, 3, "master"), view(two, 3, "master")}, ""},
		"one ends a failover":             {[]View{other, view(two, 4, "master,failover_in_progress")}, ""},
	} {
		require.Equal(t, c.master, Views{Answers: c.answers}.Overrule(View{Master: one, Epoch: 4}, 3), name)
	}
}
