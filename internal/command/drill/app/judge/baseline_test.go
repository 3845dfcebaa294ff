package judge

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/marks"
	"github.com/paws360/pawskind/internal/naming"
)

func TestAttachWorkers_JoinsAWorkerToTheChainWhoseTableItPolls(t *testing.T) {
	const addUp = `WITH fresh AS (UPDATE public."readings" SET counted = true RETURNING meter) INSERT INTO totals`
	in := func(space string, h Habits) Habits {
		h.Spaces = []string{space}
		return h
	}
	chain := func(app, write string) Chain {
		return Chain{Apps: []string{app}, Drives: []string{app}, Caused: []Write{{User{app, naming.Postgres}, write}}}
	}
	own := [][]string{{"meters", "worker"}, {"shop"}}
	all := [][]string{{"meters", "worker", "shop"}}
	for name, c := range map[string]struct {
		worker Habits
		want   [][]string
	}{
		"a poll":           {in("a", Habits{Writing: true, Driven: true, Polls: []string{addUp}}), own},
		"a seldom poll":    {in("a", Habits{Writing: true, Driven: true, Seldom: []string{addUp}}), own},
		"a late write":     {in("a", Habits{Writing: true, Polls: []string{addUp}}), own},
		"no poll":          {in("a", Habits{Writing: true, Driven: true}), all},
		"another table":    {in("a", Habits{Writing: true, Driven: true, Polls: []string{"TABLE old_readings"}}), all},
		"another database": {in("b", Habits{Writing: true, Driven: true, Polls: []string{addUp}}), all},
		"only a reader":    {in("a", Habits{Polls: []string{addUp}}), [][]string{{"meters"}, {"shop"}, {"worker"}}},
	} {
		b := &Baseline{
			Habits: map[User]Habits{
				{"meters", naming.Postgres}: in("a", Habits{}), {"shop", naming.Postgres}: in("a", Habits{}),
				{"worker", naming.Postgres}: c.worker,
			},
			Places: []marks.Place{
				{Database: naming.Postgres, Space: "a", Name: "readings"}, {Database: naming.Postgres, Space: "a", Name: "orders"},
			},
			Chains: []Chain{chain("meters", "COPY readings"), chain("shop", "INSERT orders")},
		}
		b.AttachWorkers()
		var groups [][]string
		for _, group := range b.Groups([]string{"meters", "shop", "worker"}, false) {
			groups = append(groups, group.Apps)
		}
		require.Equal(t, c.want, groups, name)
	}
}
