package judge

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/naming"
)

// An app such as Redmine still works on the jobs of its requests for seconds after the load.
func TestLearnHabits_TakesNoBacklogForAPoll(t *testing.T) {
	u := User{"api", naming.Postgres}
	working := samples(back, time.Second, uses{u: busy("SELECT * FROM users").polling()})
	resting := samples(back, time.Second, uses{u: busy().polling()})
	habits := LearnHabits(Calm{Rest: resting, First: working, Second: working, Idle: working})
	require.Equal(t, []string{"SELECT * FROM jobs"}, habits[u].Polls)
}
