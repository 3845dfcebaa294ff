package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"
)

// Each database is made to refuse its apps, while its members answer the probes.
func TestHealth_NamesWhyADatabaseRefusesApps(t *testing.T) {
	in(t, alone, "repairs")
	refuses := func(text string, undo func()) {
		t.Helper()
		defer healthy(t, 2*time.Minute)
		defer undo()
		eventually(t, time.Minute, "health says "+text, func() bool {
			r := pawskind(t, "health")
			return r.code != 0 && strings.Contains(r.all(), text)
		})
		r := pawskind(t, "doctor")
		require.NotZero(t, r.code, r.all())
		require.Contains(t, r.stdout, text)
	}
	leader := leaderNow(t)
	psql(t, leader, "ALTER DATABASE paws360 SET default_transaction_read_only = on")
	refuses("RESET default_transaction_read_only", func() {
		psql(t, leader, "SET default_transaction_read_only = off; COMMIT; "+
			"ALTER DATABASE paws360 RESET default_transaction_read_only")
	})

	var open []*pgx.Conn
	for config := database(t).Config(); ; {
		conn, err := pgx.ConnectConfig(t.Context(), config)
		if err != nil {
			break
		}
		open = append(open, conn)
	}
	refuses("refuses connections: all", func() {
		for _, conn := range open {
			_ = conn.Close(t.Context())
		}
	})

	redis := cache(t)
	var keys []string
	for err := error(nil); err == nil; {
		keys = append(keys, fmt.Sprint("filler:", len(keys)))
		err = redis.SetRange(t.Context(), keys[len(keys)-1], 100_000, "x").Err()
	}
	refuses("MiB are full", func() { require.NoError(t, redis.Del(t.Context(), keys...).Err()) })
}
