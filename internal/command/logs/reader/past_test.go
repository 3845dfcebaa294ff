package reader

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// The newest lines come from Kubernetes, because VictoriaLogs gets them a little later.
func TestMerge(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	entry := func(second int, text string) logs.Entry {
		return logs.Entry{Pod: "a", Record: logs.Record{Time: at.Add(time.Duration(second) * time.Second), Message: text}}
	}
	merged := merge(
		[]logs.Entry{entry(1, "old"), entry(2, "both")},
		[]logs.Entry{entry(2, "both\nat A.b"), entry(3, "new")},
	)
	require.Equal(t, []logs.Entry{entry(1, "old"), entry(2, "both"), entry(3, "new")}, merged)
	require.Equal(t, merged[1:], lastOf(merged, 2))
	require.Equal(t, merged, lastOf(merged, -1))
}
