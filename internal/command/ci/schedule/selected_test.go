package schedule

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/ci"
	"github.com/paws360/pawskind/internal/mask"
)

func TestSelected_ReturnsTheSelectedLegs(t *testing.T) {
	plan := &ci.Plan{Jobs: []ci.Job{{Key: "a", ID: "a"}, {Key: "b", ID: "b", Needs: []string{"a"}}, {Key: "c", ID: "c"}}}
	selected, err := Selected(plan, Selection{Jobs: []string{"b"}})
	require.NoError(t, err)
	require.Len(t, selected.Jobs, 2)
	require.Len(t, plan.Jobs, 3, "the plan itself is unchanged")
	_, err = Selected(plan, Selection{Jobs: []string{"ghost"}})
	require.Error(t, err)
}

func TestRun_LeavesOutJobsOfOtherMachines(t *testing.T) {
	plan := &ci.Plan{
		Jobs: []ci.Job{
			{Key: "linux", ID: "linux"},
			{Key: "windows", ID: "windows", NotHere: "ci.yml:7: windows runs on windows-latest"},
		},
	}
	var said []string
	run := func(jobs ...string) (ci.Result, error) {
		said = nil
		o := Options{Runner: &player{}, Mask: mask.New(), Folder: newFolder(t)}
		o.Jobs = jobs
		return Run(
			t.Context(), o, plan, func(e ci.Event) { said = append(said, string(e.Kind)+e.Text) },
		)
	}
	result, err := run()
	require.NoError(t, err)
	require.Equal(t, "lineNot run here: ci.yml:7: windows runs on windows-latest", said[0], "named before the run")
	require.Equal(t, ci.Incomplete, result.Conclusion, "what did not run has not passed")
	require.True(t, result.Jobs[1].NotHere)
	_, err = run("windows")
	require.ErrorContains(t, err, "ERR_CI_003: ci.yml:7: windows runs on windows-latest")
	result, err = run("linux")
	require.NoError(t, err)
	require.Equal(t, ci.Success, result.Conclusion)

	plan.Jobs[1].Elsewhere = true
	result, err = run()
	require.NoError(t, err)
	require.Equal(t, ci.Success, result.Conclusion, "the project's settings expect that")

	plan.Jobs = append(plan.Jobs, ci.Job{Key: "after", ID: "after", Needs: []string{"windows"}})
	result, err = run()
	require.NoError(t, err)
	require.Equal(t, ci.Success, result.Jobs[2].Conclusion, "on GitHub it runs, and can fail")
}
