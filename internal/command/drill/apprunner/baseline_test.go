package apprunner

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/appverdict"
)

func TestNoteUnseen_KeepsAnAppThatDidNotReturnFromPassing(t *testing.T) {
	d := &drill{
		plan: appverdict.Plan{Databases: []string{"postgres"}}, result: &appverdict.Result{},
		disturbed: []string{"api", "worker"},
	}
	api := d.result.App("api")
	api.Databases, api.Trials = []string{"postgres"}, []appverdict.Trial{{Verdict: appverdict.Passed, MetWrite: true}}
	d.result.App("worker")
	d.noteUnseen()
	d.result.Judge()
	require.Equal(t, appverdict.Void, d.result.Verdict)
	require.Equal(t, []string{"Redis: --like or --database leaves it out"}, d.result.NotTested)
}
