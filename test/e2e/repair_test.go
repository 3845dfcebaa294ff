package e2e

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// If any pod, or all pods of a component at once, are deleted, they are replaced without data loss.
func TestDeletedPods_AreReplacedWithTheirData(t *testing.T) {
	in(t, alone, "rights")
	conn := database(t)
	_, err := conn.Exec(t.Context(), "CREATE TABLE IF NOT EXISTS deleted_pods (name text PRIMARY KEY)")
	require.NoError(t, err)
	targets := []string{"patroni-2", "component=redis", "component=sentinel", "component=etcd", "component=postgres"}
	for _, target := range targets {
		t.Run(target, func(t *testing.T) {
			_, err := database(t).Exec(t.Context(), "INSERT INTO deleted_pods VALUES ($1) ON CONFLICT DO NOTHING", target)
			require.NoError(t, err)
			require.NoError(t, cache(t).Set(t.Context(), "kept:"+target, target, 0).Err())
			before, deleted := podIDs(t), []string{target}
			if label, found := strings.CutPrefix(target, "component="); found {
				deleted = strings.Fields(
					kubectl(t, "-n", "paws360", "get", "pods", "-l", "paws360.io/component="+label, "-o",
						"jsonpath={.items[*].metadata.name}"),
				)
				kubectl(t, "-n", "paws360", "delete", "pods", "-l", "paws360.io/component="+label, "--wait=false")
			} else {
				kubectl(t, "-n", "paws360", "delete", "pod", target, "--wait=false")
			}
			eventually(t, 2*time.Minute, "each deleted pod has a successor", func() bool {
				after := podIDs(t)
				for _, name := range deleted {
					if after[name] == "" || after[name] == before[name] {
						return false
					}
				}
				return true
			})
			healthy(t, 3*time.Minute)
			var rows int
			require.NoError(t,
				database(t).QueryRow(t.Context(), "SELECT count(*) FROM deleted_pods WHERE name = $1", target).Scan(&rows))
			require.Equal(t, 1, rows)
			kept, err := cache(t).Get(t.Context(), "kept:"+target).Result()
			require.NoError(t, err)
			require.Equal(t, target, kept)
		})
	}
}

// After the operator is killed, the environment keeps running, and the new operator repairs it.
func TestOperatorKilled(t *testing.T) {
	in(t, alone)
	before := podIDs(t)
	kubectl(t, "-n", "pawskind-system", "delete", "pods", "--all", "--force", "--grace-period=0")
	kubectl(t, "-n", "paws360", "delete", "service", "redis-master")
	healthy(t, 2*time.Minute)
	eventually(t, time.Minute, "the new operator repairs", func() bool {
		_, err := tryKubectl(t, "-n", "paws360", "get", "service", "redis-master")
		return err == nil
	})
	require.Equal(t, before, podIDs(t))
}

// A member without its data is replaced: it joins as a new member.
func TestEtcdMemberIsReplaced(t *testing.T) {
	in(t, alone, "rights")
	member := func() string {
		for line := range strings.Lines(inPod(t, "etcd-1", "etcdctl", "member", "list")) {
			if strings.Contains(line, "etcd-3") && strings.Contains(line, "started") {
				id, _, _ := strings.Cut(line, ",")
				return id
			}
		}
		return ""
	}
	before := member()
	inPod(t, "etcd-1", "etcdctl", "put", "/kept", "kept")
	deleteData(t, "etcd-3", "/data/etcd /data/identity")
	kubectl(t, "-n", "paws360", "delete", "pod", "etcd-3", "--force", "--grace-period=0")
	eventually(t, 2*time.Minute, "a new identity", func() bool { now := member(); return now != "" && now != before })
	healthy(t, 2*time.Minute)
	require.NotContains(t, inPod(t, "etcd-1", "etcdctl", "member", "list"), "true", "no learner is left")
	require.Contains(t, inPod(t, "etcd-3", "etcdctl", "get", "/kept", "--consistency=s"), "kept")
	inPod(t, "etcd-1", "etcdctl", "del", "/kept")
}

// deleteData deletes files of a running member. It retries, because the member may create files
// meanwhile, so that a folder is not empty.
func deleteData(t *testing.T, pod, what string) {
	t.Helper()
	inPod(t, pod, "sh", "-c", "for _ in 1 2 3 4 5 6 7 8 9 10; do rm -rf "+what+" && exit; done; exit 1")
}

// A replica without its data copies the leader's.
func TestPostgresReplica_CopiesLeaderAfterDataLoss(t *testing.T) {
	in(t, alone, "restarts")
	replica := "patroni-1"
	if leaderNow(t) == replica {
		replica = "patroni-2"
	}
	deleteData(t, replica, "/data/pgdata")
	kubectl(t, "-n", "paws360", "delete", "pod", replica, "--force", "--grace-period=0")
	eventually(t, 2*time.Minute, "the replica has its data again", func() bool {
		_, err := tryKubectl(t, "-n", "paws360", "exec", replica, "--", "test", "-s", "/data/pgdata/PG_VERSION")
		return err == nil
	})
	healthy(t, 3*time.Minute)
}

// holdCopy stops pg_basebackup after its first file, and Patroni, which would otherwise clean up.
const holdCopy = `until [ -e /data/pgdata*/backup_label ]; do sleep 0.01; done
pkill -STOP pg_basebackup && pkill -STOP -x patroni`

func TestPostgresReplica_RepeatsAnInterruptedCopy(t *testing.T) {
	in(t, alone, "repairs")
	replica := anyReplica(t)
	// One command, because the copy can begin at once.
	inPod(t, replica, "timeout", "3m", "bash", "-c", "until rm -rf /data/pgdata; do :; done\n"+holdCopy)
	kubectl(t, "-n", "paws360", "delete", "pod", replica, "--force", "--grace-period=0")
	eventually(t, longTimeout, "the replica has started from a new copy", func() bool {
		_, err := tryKubectl(t, "-n", "paws360", "exec", replica, "--", "test", "-e", "/data/pgdata/backup_label.old")
		return err == nil
	})
	healthy(t, longTimeout)
	require.NotContains(t, inPod(t, replica, "ls", "/data"), "partial")
}

// Without a standby, Patroni would let any client of replication confirm a commit.
func TestPostgres_OnlyMembersConfirmACommit(t *testing.T) {
	in(t, alone, "repairs")
	leader := leaderNow(t)
	sql := func(query string) string {
		return inPod(t, leader, "psql", "-AtU", "postgres", "-h", "/run/postgresql", "-c", query)
	}
	ok(t, "chaos", "freeze", "postgres/replicas", "--yes")
	eventually(t, 2*time.Minute, "Patroni knows no standby", func() bool {
		names := sql("SHOW synchronous_standby_names")
		require.NotContains(t, names, "*")
		return strings.Contains(names, "any member")
	})
	ok(t, "chaos", "restore")
	// The standbys confirm commits at once, but cannot take over until Patroni has recorded them.
	eventually(t, 2*time.Minute, "a standby would take over", func() bool {
		h, _ := report(t)
		return h.Failover.Ready
	})
	require.Contains(t, ok(t, "etcdctl", "--", "get", "/service/paws360/sync").stdout, `"sync_standby":"patroni-`)
	require.NotContains(t, sql("SHOW synchronous_standby_names"), "any member")
	healthy(t, 2*time.Minute)
}

// copyLeader replaces a replica's data by a new copy of the leader, as Patroni does, and stops before PostgreSQL
// starts.
const copyLeader = `set -e
leader=$(psql -AtU postgres -h /run/postgresql -c 'SHOW primary_conninfo')
pg_basebackup -d "$leader" -D /data/copy -X stream -c fast
pkill -STOP -x patroni
pkill -KILL postgres
rm -rf /data/pgdata || rm -rf /data/pgdata
mv /data/copy /data/pgdata`

// A replica that was killed between copying the leader and its first start follows the leader.
func TestPostgresReplica_StartsFromAnUnusedCopy(t *testing.T) {
	in(t, alone, "repairs")
	replica := "patroni-1"
	if leaderNow(t) == replica {
		replica = "patroni-2"
	}
	inPod(t, replica, "bash", "-c", copyLeader)
	kubectl(t, "-n", "paws360", "delete", "pod", replica, "--force", "--grace-period=0")
	eventually(t, 2*time.Minute, "the replica has started from the copy", func() bool {
		_, err := tryKubectl(t, "-n", "paws360", "exec", replica, "--", "test", "-e", "/data/pgdata/backup_label.old")
		return err == nil
	})
	healthy(t, time.Minute)
}
