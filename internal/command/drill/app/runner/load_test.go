package runner

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/drill/app/requests"
)

func TestDue_OverlapsSerialRoundsOnlyIfOneHangs(t *testing.T) {
	start := time.Unix(1000, 0)
	soon := start.Add(roundInterval)
	var l load
	replace := l.add(0, requests.Round{Start: start})
	require.True(t, l.due(0, soon))

	l.serial = true
	require.False(t, l.due(0, soon))
	require.True(t, l.due(0, soon.Add(hangTime)))
	replace(requests.Round{Start: start, End: soon})
	require.True(t, l.due(0, soon))
}
