package kube

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/health"
)

func TestJudgeBroken_WaitsLongerForAServerThatRunsThanForOneThatHasEnded(t *testing.T) {
	const listensNowhere = app.NoConnections + " 8080"
	for _, c := range []struct {
		message string
		since   time.Duration
		broken  bool
	}{
		{app.ServerEnded, 0, false},
		{app.ServerEnded, 2 * appGrace, true},
		{listensNowhere, 2 * appGrace, false},
		{listensNowhere, 2 * silentGrace, true},
		{"ended with status 0", 2 * silentGrace, false}, // with its node
	} {
		web := health.Component{Name: "web", Members: []health.Member{{Name: "web-x", Message: c.message}}}
		f := follower{
			env: &v1alpha1.PawsEnvironment{}, last: &health.Report{Components: []health.Component{web}},
			silent: map[string]time.Time{"web-x": time.Now().Add(-c.since)},
		}
		err := f.judgeBroken(map[string]*problem.Problem{})
		if c.broken {
			require.ErrorContains(t, err, c.message)
		} else {
			require.NoError(t, err, "%+v", c)
		}
	}
}
