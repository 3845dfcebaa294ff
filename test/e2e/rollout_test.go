package e2e

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/patroni"
)

// TC-017: restarting one service does not restart other pods.
func TestTC017SelectiveRestart(t *testing.T) {
	in(t, alone, "restarts")
	before := podIDs(t)
	ok(t, "restart", "redis", "--yes")
	healthy(t, 2*time.Minute)
	after := podIDs(t)
	for name, id := range before {
		if strings.HasPrefix(name, "redis-") {
			require.NotEqual(t, id, after[name], "%s was restarted", name)
		} else {
			require.Equal(t, id, after[name], "%s was left alone", name)
		}
	}
}

// Members are added and removed without data loss.
func TestScaling(t *testing.T) {
	in(t, alone, "rights")
	conn := database(t)
	_, err := conn.Exec(t.Context(), "CREATE TABLE IF NOT EXISTS scaled (n int)")
	require.NoError(t, err)
	for n, size := range []struct{ etcd, postgres, redis int }{{5, 4, 4}, {3, 3, 3}} {
		_, err := database(t).Exec(t.Context(), "INSERT INTO scaled VALUES ($1)", n)
		require.NoError(t, err)
		patch(t, fmt.Sprintf(`{"spec":{"etcd":{"replicas":%d},"postgres":{"replicas":%d},"redis":{"replicas":%d}}}`,
			size.etcd, size.postgres, size.redis))
		for component, want := range map[string]int{"etcd": size.etcd, "postgres": size.postgres, "redis": size.redis} {
			eventually(t, 3*time.Minute, fmt.Sprintf("%d pods of %s", want, component), func() bool {
				out, _ := tryKubectl(t, "-n", "paws360", "get", "pods", "-l", "paws360.io/component="+component, "--no-headers")
				return strings.Count(out, "1/1") == want && len(strings.Split(out, "\n")) == want
			})
		}
		healthy(t, 3*time.Minute)
		list := inPod(t, "etcd-1", "etcdctl", "member", "list")
		require.Equal(t, size.etcd, strings.Count(list, "started"), list)
		require.NotContains(t, list, "true", "no learner is left")
	}
	var rows int
	require.NoError(t, database(t).QueryRow(t.Context(), "SELECT count(*) FROM scaled").Scan(&rows))
	require.Equal(t, 2, rows)
}

// A changed setting is rolled out one member at a time, after a switchover.
func TestRollingChange(t *testing.T) {
	in(t, alone, "rights")
	leader := kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360", "-o", "jsonpath={.status.leader}")
	promotions, before := len(inspectPostgres(t).History), podIDs(t)
	patch(t, `{"spec":{"postgres":{"resources":{`+
		`"limits":{"cpu":"1","memory":"1100Mi"},"requests":{"cpu":"100m","memory":"512Mi"}}}}}`)
	eventually(t, 4*time.Minute, "every PostgreSQL pod is replaced", func() bool {
		after := podIDs(t)
		for _, name := range []string{"patroni-1", "patroni-2", "patroni-3"} {
			if after[name] == "" || after[name] == before[name] {
				return false
			}
		}
		return true
	})
	healthy(t, 2*time.Minute)
	// On a busy machine, it can be the leader again.
	handedOver := func(p patroni.Promotion) bool { return p.Leader != leader }
	require.True(t, slices.ContainsFunc(inspectPostgres(t).History[promotions:], handedOver), "the leader handed over")
}

func inspectPostgres(t *testing.T) (found patroni.Inspection) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(ok(t, "inspect", "postgres", "-o", "json").stdout), &found))
	return found
}

// Unsafe operations are refused with a reason.
func TestOperationsOnPostgres(t *testing.T) {
	in(t, alone)
	leader := leaderNow(t)
	r := pawskind(t, "reinit", leader, "--yes")
	require.Equal(t, 2, r.code)
	require.Contains(t, r.all(), "run pawskind postgres switchover first")
	r = pawskind(t, "switchover", "--to", "patroni-9", "--yes")
	require.Equal(t, 2, r.code)
	require.Contains(t, r.all(), "not a member")
	ok(t, "switchover", "--yes")
	require.NotEqual(t, leader, leaderNow(t))
	ok(t, "reinit", leader, "--yes")
	healthy(t, 2*time.Minute)
}
