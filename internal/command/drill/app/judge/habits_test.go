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

func TestWriters_AreTheRequestedAppsThatAlwaysWrite(t *testing.T) {
	sent := func(request int, of uses) Alone {
		return Alone{Request: request, Samples: samples(back, time.Second, of)}
	}
	writes := busy("INSERT orders")
	require.Equal(t, []User{api}, Chain{Apps: []string{"api"}}.Writers([]Alone{
		sent(0, uses{api: busy(), apiRedis: busy("SET cache")}), sent(1, uses{api: writes, worker: writes}),
		sent(0, uses{api: busy(), apiRedis: busy()}), sent(1, uses{api: writes, worker: writes}),
	}))
}
