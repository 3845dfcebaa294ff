package e2e

import (
	"context"
	"encoding/binary"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/sleep"
)

func TestRedis_StoresValuesUpToTheDocumentedSize(t *testing.T) {
	in(t, alone, "data")
	guide, err := os.ReadFile(filepath.Join(checkout, "docs/troubleshooting.md"))
	require.NoError(t, err)
	require.Contains(t, string(guide), "50 MB fit by default, 70 MB do not")
	client, before := cache(t), statusField(t, "redisMaster")
	require.ErrorContains(t, client.Set(t.Context(), "large", make([]byte, 70e6), 0).Err(), "OOM")
	eventually(t, time.Minute, "Redis has freed the buffer of the refused value", func() bool {
		used, err := strconv.Atoi(client.InfoMap(t.Context(), "memory").Item("Memory", "used_memory"))
		return err == nil && used < 20e6
	})
	require.NoError(t, client.Set(t.Context(), "large", make([]byte, 50e6), 0).Err())
	healthy(t, longTimeout)
	require.Equal(t, before, statusField(t, "redisMaster"))
	require.EqualValues(t, 50e6, client.StrLen(t.Context(), "large").Val())
	require.NoError(t, client.Del(t.Context(), "large").Err())
}

// slowScript writes, so that the Sentinels cannot kill it, and then runs for 15 s.
const slowScript = `redis.call('set', 'script', 'done') local began = redis.call('time')[1]
while redis.call('time')[1] - began < 15 do for i = 1, 100000 do end end`

func TestInspect_NamesTheScriptThatCausedAFailover(t *testing.T) {
	in(t, alone, "data")
	before, usual := statusField(t, "redisMaster"), cache(t).Options()
	client := redis.NewClient(&redis.Options{
		Addr: usual.Addr, Username: usual.Username, Password: usual.Password, ReadTimeout: longTimeout, MaxRetries: -1,
	})
	defer func() { _ = client.Close() }()
	t.Log(client.Eval(t.Context(), slowScript, nil).Err()) // the failover can end the connection
	healthy(t, longTimeout)
	require.NotEqual(t, before, statusField(t, "redisMaster"))
	require.Regexp(t, `(?s)eval redis.call.*took longer than spec.redis.downAfterMilliseconds`,
		ok(t, "inspect", "redis").stdout)
}

func TestHealth_NamesTheReplicationClientThatDelaysAShutdown(t *testing.T) {
	in(t, alone, "data")
	ctx, leave := context.WithCancel(t.Context())
	defer leave()
	conn, err := pgconn.Connect(ctx, databaseURL(t)+"?replication=database&application_name=cdc")
	require.NoError(t, err)
	system, err := conn.Exec(ctx, "IDENTIFY_SYSTEM").ReadAll()
	require.NoError(t, err)
	conn.Frontend().Send(&pgproto3.Query{String: "START_REPLICATION PHYSICAL " + string(system[0].Rows[0][2])})
	go confirmNothing(ctx, conn)
	eventually(t, time.Minute, "the client streams", func() bool {
		return psql(t, leaderNow(t), "SELECT state FROM pg_stat_replication WHERE application_name = 'cdc'") == "streaming"
	})
	healthy(t, time.Minute)
	ok(t, "switchover", "--yes")
	eventually(t, time.Minute, "health names the client", func() bool {
		return strings.Contains(pawskind(t, "health").all(), `have confirmed all WAL: ["cdc"]`)
	})
	leave()
	healthy(t, longTimeout)
}

// confirmNothing keeps a replication connection alive, and always reports the first position of the WAL.
func confirmNothing(ctx context.Context, conn *pgconn.PgConn) {
	defer func() { _ = conn.Conn().Close() }()
	update, _ := binary.Append([]byte("r"), binary.BigEndian, [4]int64{1, 1, 1, 0}) // written, flushed, applied, time
	for conn.Frontend().Flush() == nil && sleep.For(ctx, 300*time.Millisecond) == nil {
		conn.Frontend().Send(&pgproto3.CopyData{Data: append(update, 0)})
	}
}

// A client with keepalives notices a server that is cut off, as it notices a lost node.
func TestPartition_EndsAConnectionWithKeepalives(t *testing.T) {
	in(t, alone, "data")
	const script = `PGPASSWORD=$(cat /run/secrets/paws360/POSTGRES_PASSWORD) timeout 60 psql -c 'SELECT pg_sleep(90)' \
		"host=patroni-leader user=postgres application_name=waiting
		keepalives_idle=2 keepalives_interval=1 keepalives_count=3"`
	leader, replica, ended := leaderNow(t), anyReplica(t), make(chan string, 1)
	go func() {
		out, _ := runKubectl(t, []string{"-n", "paws360", "exec", replica, "--", "sh", "-c", script})
		ended <- out
	}()
	const waiting = " FROM pg_stat_activity WHERE application_name = 'waiting'"
	eventually(t, time.Minute, "the client waits", func() bool {
		return len(ended) > 0 || psql(t, leader, "SELECT state"+waiting) == "active"
	})
	ok(t, "chaos", "partition", "postgres/leader", "--from", "postgres/replicas", "--yes")
	defer ok(t, "chaos", "restore")
	require.Contains(t, <-ended, "Connection timed out")
	psql(t, leader, "SELECT pg_terminate_backend(pid)"+waiting)
}
