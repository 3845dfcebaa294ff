package runner

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/plan"
)

func TestRetry_LetsChecksPassOnlyAfterTheyHaveMetTheSilence(t *testing.T) {
	c := plan.Case{Kind: plan.Silence}
	first, second := &trial{}, &trial{}
	first.Apps = []string{"api", "mailer", "worker"}
	first.outcome.Hidden, first.outcome.Again = []string{"worker"}, []string{"mailer"}
	require.Equal(t, task{Case: c, apps: []string{"worker"}}, retryHidden(c, []*trial{first}))

	second.outcome.Again = []string{"worker"}
	both := []string{"mailer", "worker"}
	require.Equal(t, task{Case: c, apps: both, repeated: both, passChecks: true},
		retryByChance(c, []*trial{first, second}))
	require.ElementsMatch(t, both, first.retried)
	require.Equal(t, []string{"worker"}, second.retried)
}
