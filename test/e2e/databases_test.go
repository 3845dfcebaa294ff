package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/patroni/saslprep"
)

// PostgreSQL can only lower some settings if the leader restarts first. A larger volume is no obstacle for that. The
// slots of clients, such as Debezium, survive a restart.
func TestPostgresSettings_AreLoweredOnRunningMembers(t *testing.T) {
	in(t, alone, "repairs")
	size := kubectl(t, "-n", "paws360", "get", "pawsenv", "paws360", "-o", "jsonpath={.spec.postgres.storage.size}")
	defer func() {
		patch(t, `{"spec":{"postgres":{"parameters":{"max_connections":null,"wal_level":null}}}}`)
		awaitSettings(t, "100replica")
	}()
	patch(t, `{"spec":{"postgres":{`+
		`"parameters":{"max_connections":"60","wal_level":"logical"},"storage":{"size":"9Gi"}}}}`)
	require.NotEqual(t, "9Gi", size)
	awaitSettings(t, "60logical")

	leader := leaderNow(t)
	slots := func() string {
		found, err := tryPsql(t, leader, "SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'logical'")
		if err != nil {
			return err.Error()
		}
		return found
	}
	psql(t, leader, "SELECT pg_create_logical_replication_slot('kept', 'pgoutput')")
	inPod(t, leader, "patronictl", "restart", patroni.Scope, leader, "--force")
	healthy(t, 2*time.Minute)
	require.Equal(t, leader, leaderNow(t))
	require.Equal(t, "1", slots())
	ok(t, "switchover")
	eventually(t, time.Minute, "the former leader keeps no WAL for the slot", func() bool { return slots() == "0" })
}

// awaitSettings waits until every member of PostgreSQL has these values of max_connections and wal_level.
func awaitSettings(t *testing.T, values string) {
	t.Helper()
	for _, member := range []string{"patroni-1", "patroni-2", "patroni-3"} {
		eventually(t, 3*time.Minute, member+" has the settings", func() bool {
			found, err := tryPsql(t, member, "SELECT current_setting('max_connections') || current_setting('wal_level')")
			return err == nil && found == values
		})
	}
	healthy(t, 2*time.Minute)
}

// A replica that was away for so long that the leader has deleted the WAL which it needs is copied again.
func TestCutOffReplica_IsCopiedAgain(t *testing.T) {
	in(t, alone, "repairs")
	leader := leaderNow(t)
	away := "patroni-3"
	if leader == away {
		away = "patroni-2"
	}
	psql(t, leader, "CREATE TABLE cut_off (n int)")
	defer func() { psql(t, leaderNow(t), "DROP TABLE cut_off") }()
	ok(t, "chaos", "freeze", "postgres/"+away[len("patroni-"):], "--fault-name", "away", "--yes")
	slot := strings.ReplaceAll(away, "-", "_")
	psql(t, leader, "ALTER SYSTEM SET wal_keep_size = 0")
	defer func() {
		psql(t, leader, "ALTER SYSTEM RESET wal_keep_size")
		psql(t, leader, "SELECT pg_reload_conf()")
	}()
	psql(t, leader, "SELECT pg_reload_conf()")
	psql(t, leader,
		"SELECT pg_terminate_backend(active_pid) FROM pg_replication_slots WHERE slot_name = '"+slot+"' AND active")
	psql(t, leader,
		"DO $$BEGIN FOR n IN 1..4 LOOP INSERT INTO cut_off VALUES (n); PERFORM pg_switch_wal(); END LOOP; END$$")
	// Patroni's next loop creates the slot again, and a new slot keeps the WAL since the last checkpoint.
	psql(t, leader, "CHECKPOINT")
	eventually(t, time.Minute, "its slot is gone", func() bool { // as Patroni drops it after half an hour
		_, err := tryPsql(t, leader,
			"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '"+slot+"'")
		return err == nil
	})
	psql(t, leader, "CHECKPOINT")
	ok(t, "chaos", "restore", "away")
	eventually(t, 4*time.Minute, "the replica has the leader's data", func() bool {
		rows, err := tryPsql(t, away, "SELECT count(*) FROM cut_off")
		return err == nil && rows == "4"
	})
	require.Contains(t, kubectl(t, "-n", "paws360", "logs", away, "--since=10m"), "has already been removed")
	healthy(t, time.Minute)
}

// A Redis master that is killed while the disk is busy returns with every acknowledged write.
func TestRedisMaster_KeepsItsWritesOnABusyDisk(t *testing.T) {
	in(t, alone, "repairs")
	// The Sentinels must wait for the master, because a replica may lack the last writes.
	downAfter := func(milliseconds string) {
		patch(t, `{"spec":{"redis":{"downAfterMilliseconds":`+milliseconds+`}}}`)
		for _, pod := range []string{"sentinel-1", "sentinel-2", "sentinel-3"} {
			eventually(t, time.Minute, pod+" has the setting", func() bool {
				return strings.Contains(sentinelCommand(t, pod, "masters"), "down-after-milliseconds\n"+milliseconds+"\n")
			})
		}
	}
	defer downAfter(kubectl(t, "-n", "paws360", "get", "pawsenv", "-o", "jsonpath={..spec.redis.downAfterMilliseconds}"))
	downAfter("60000")
	busy := exec.Command("sh", "-c", "while dd if=/dev/zero of=busy bs=1M count=500 conv=fsync status=none; do :; done")
	busy.Dir, busy.SysProcAttr = home, &syscall.SysProcAttr{Setpgid: true}
	require.NoError(t, busy.Start())
	defer func() {
		_ = syscall.Kill(-busy.Process.Pid, syscall.SIGKILL)
		_ = busy.Wait()
		_ = os.Remove(filepath.Join(home, "busy"))
		healthy(t, 2*time.Minute)
	}()
	client := cache(t)
	for range 3 {
		ctx, stop := context.WithTimeout(t.Context(), 2*time.Minute)
		master, acknowledged, done := statusField(t, "redisMaster"), atomic.Int64{}, make(chan bool)
		go func() {
			defer close(done)
			for {
				n, err := client.Incr(ctx, "busy").Result()
				if err != nil {
					return
				}
				acknowledged.Store(n)
			}
		}()
		first, _ := client.Get(ctx, "busy").Int64() // 0 before the first write
		eventually(t, time.Minute, "many writes", func() bool { return acknowledged.Load() > first+3000 })
		ok(t, "chaos", "crash", "redis/master", "--yes")
		<-done
		stop()
		eventually(t, time.Minute, "a master accepts writes", func() bool {
			return client.Set(t.Context(), "back", 1, 0).Err() == nil
		})
		kept, err := client.Get(t.Context(), "busy").Int64()
		require.NoError(t, err)
		require.GreaterOrEqual(t, kept, acknowledged.Load(), "lost acknowledged writes")
		healthy(t, 2*time.Minute)
		require.Equal(t, master, statusField(t, "redisMaster"))
	}
}

// Deleted data leaves room in etcd's files. The operator gives it back to the disk, and every member stays healthy.
func TestEtcdFiles_Shrink(t *testing.T) {
	in(t, alone, "repairs")
	const megabyte = 1 << 20
	sizes := func() (list []int) {
		var members []struct {
			Status struct {
				Size     int `json:"dbSize"`
				Revision int `json:"raftAppliedIndex"`
			}
		}
		out, _ := tryKubectl(t, "-n", "paws360", "exec", "etcd-1", "--",
			"etcdctl", "endpoint", "status", "--cluster", "-w", "json")
		_ = json.Unmarshal([]byte(out), &members) // a member that is defragmented does not answer
		for _, m := range members {
			list = append(list, m.Status.Size/megabyte)
		}
		return list
	}
	inPod(t, "etcd-1", "sh", "-c",
		`for n in $(seq 90); do head -c 1000000 /dev/zero | tr '\0' x | etcdctl put /large >/dev/null || exit 1; done`)
	before := sizes()
	require.Greater(t, before[0], 80)
	inPod(t, "etcd-1", "sh", "-c", `revision=$(etcdctl del /large -w json | sed 's/.*"revision":\([0-9]*\).*/\1/')
		etcdctl compact "$revision"`)
	eventually(t, 2*time.Minute, fmt.Sprintf("files of %v MB shrink", before), func() bool {
		// etcd counts the free space again when it writes. A member that is defragmented does not answer.
		_, _ = tryKubectl(t, "-n", "paws360", "exec", "etcd-1", "--", "etcdctl", "put", "/small", "x")
		after := sizes()
		return len(after) == 3 && slices.Max(after) < 40
	})
	healthy(t, time.Minute)
}

// pawskind compares passwords as PostgreSQL does, also those that have special characters.
func TestPasswords_ArePreparedAsInPostgreSQL(t *testing.T) {
	in(t, adds)
	conn := database(t)
	defer func() { _, _ = conn.Exec(t.Context(), "DROP ROLE IF EXISTS prepared") }()
	for _, password := range []string{
		"pencil", "m²", "wait…", "a\u00a0b", "I\u00adX", "e\u0301", "m²\u0007", "m²\U0001f511",
	} {
		_, err := conn.Exec(t.Context(), "DROP ROLE IF EXISTS prepared")
		require.NoError(t, err)
		_, err = conn.Exec(t.Context(), "CREATE ROLE prepared LOGIN PASSWORD '"+password+"'")
		require.NoError(t, err)
		config := conn.Config().Copy()
		config.User, config.Password, config.Database = "prepared", saslprep.Prepare(password), "postgres"
		client, err := pgx.ConnectConfig(t.Context(), config)
		require.NoError(t, err, "%q", password)
		require.NoError(t, client.Close(t.Context()))
	}
}

// Apps may send what common clients and cache libraries send in normal use. What cannot work fails at once.
func TestRedis_AllowsWhatClientsSend(t *testing.T) {
	in(t, adds)
	ctx := t.Context()
	client := cache(t)
	conn := client.Conn()
	defer func() { _ = conn.Close() }()
	require.NoError(t, conn.Select(ctx, 9).Err())
	for _, command := range []string{
		"SET key value", "CLIENT LIST", "CONFIG GET notify-keyspace-events", "INFO", "KEYS *", "EVAL return(1) 0", "FLUSHDB",
	} {
		words := []any{}
		for _, word := range strings.Fields(command) {
			words = append(words, word)
		}
		require.NoError(t, conn.Do(ctx, words...).Err(), command)
	}
	require.Zero(t, conn.DBSize(ctx).Val())
	for _, command := range [][]any{{"WAITAOF", 1, 0, 0}, {"CONFIG", "SET", "dir", "/tmp"}, {"SHUTDOWN"}} {
		require.ErrorContains(t, conn.Do(ctx, command...).Err(), "NOPERM", "%v", command)
	}
}
