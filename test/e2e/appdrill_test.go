package e2e

import (
	"encoding/json"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	appresult "github.com/paws360/pawskind/internal/command/drill/app/result"
	"github.com/paws360/pawskind/test/devloop"
)

// drillBackend requires that the sample backend passes resets and lost replies, and that it has met them at a database.
func drillBackend(t *testing.T, database string) {
	t.Helper()
	r := ok(t, "drill", "app", "--yes", "-o", "json", "--keep-data", "--database", database, "--kind", "reset",
		"--kind", "lost-reply", "--requests", filepath.Join(checkout, "test/apps/enrolments.http"))
	var result appresult.Result
	require.NoError(t, json.Unmarshal([]byte(r.stdout), &result))
	backend := result.App("backend")
	kinds, _ := backend.Recovered()
	require.Equal(t, 2, kinds, r.stdout)
	require.NotZero(t, backend.Stored, r.stdout)
}

func TestDrillApp_ReachesAnAppUnderDev(t *testing.T) {
	in(t, alone, "drills-3")
	develop(t)
	session, err := devloop.Start(filepath.Join(checkout, "bin/pawskind"), home)
	require.NoError(t, err)
	defer session.Stop()
	require.NoError(t, session.Await("Running on this machine", 2, 4*time.Minute))
	drillBackend(t, "postgres")
}
