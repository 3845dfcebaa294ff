package inject

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestKillAll_KillsAProcessThatStartedAfterTheListing(t *testing.T) {
	r := newRig(t, "freezer")
	listed := r.start(testUID, "c1", nil, "sleep", "600")
	bystander := r.start(testUID, "c1", nil, "cat")
	neighbour := r.start(otherUID, "c1", nil, "sleep", "600")
	pods, err := r.node.pods()
	require.NoError(t, err)
	late := r.start(testUID, "c1", nil, "sleep", "600")
	runs := func(s *testServer) bool {
		_, _, found := r.node.process(s.Process.Pid)
		return found
	}

	require.ErrorContains(t, r.node.killAll(pods[testUID], "postgres"), `no process "postgres"`)
	require.NoError(t, r.node.killAll(pods[testUID], "sleep"))
	require.Eventually(t, func() bool { return !runs(listed) && !runs(late) }, longTimeout, 10*time.Millisecond)
	require.True(t, runs(bystander))
	require.True(t, runs(neighbour))
}
