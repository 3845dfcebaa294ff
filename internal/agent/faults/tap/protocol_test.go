package tap

import (
	"bufio"
	"bytes"
	"io"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/stretchr/testify/require"
)

func streamOf(data []byte, out io.Writer) *stream {
	return &stream{in: bufio.NewReaderSize(bytes.NewReader(data), keepSize), out: out}
}

func TestParseSQL_NamesWrites(t *testing.T) {
	for query, want := range map[string]string{
		`INSERT INTO "public"."Orders" ("id") VALUES ($1) RETURNING "id"`:              "INSERT Orders",
		`/* app:shop */ insert into orders values (1) on conflict do update set n = 2`: "INSERT orders",
		`UPDATE ONLY stock AS s SET n = $1`:                                            "UPDATE stock",
		"WITH taken AS (UPDATE courses SET a = 1)\nINSERT INTO enrolments SELECT 1":    "UPDATE courses, INSERT enrolments",
		`DELETE FROM billing.items WHERE id = $1 OR id = $2`:                           "DELETE billing.items",
		`COPY orders (id) FROM STDIN`:                                                  "COPY orders",
		`COPY orders TO STDOUT`:                                                        "",
		`SELECT * FROM jobs FOR UPDATE SKIP LOCKED`:                                    "",
		`SELECT 'it''s; INSERT INTO orders' -- ; DELETE FROM orders`:                   "",
		`DO $$ BEGIN; DELETE FROM orders; END $$`:                                      "",
	} {
		var all transaction
		for _, s := range parseSQL(query) {
			all.add(s.writes, s.accumulates)
		}
		require.Equal(t, want, all.name(), query)
	}
	require.True(t, parseSQL(`UPDATE "stock" SET "n" = ("stock"."n" - 1)`)[0].accumulates)
	require.False(t, parseSQL(`UPDATE stock SET n = total - 1`)[0].accumulates)
	require.False(t, parseSQL(`ROLLBACK TO SAVEPOINT one`)[0].rollsBack)
}

// exchange passes messages of both sides through a dialect. It returns what the requests commit, and the last reply.
func exchange(t *testing.T, p *postgres, messages ...pgproto3.Message) (commits []string, last reply) {
	t.Helper()
	for _, m := range messages {
		data, err := m.Encode(nil)
		require.NoError(t, err)
		if _, fromClient := m.(pgproto3.FrontendMessage); fromClient {
			name, err := p.readRequest(streamOf(data, io.Discard))
			require.NoError(t, err)
			commits = append(commits, name)
		} else {
			last, err = p.readReply(streamOf(data, io.Discard))
			require.NoError(t, err)
		}
	}
	return commits, last
}

func tag(text string) pgproto3.Message { return &pgproto3.CommandComplete{CommandTag: []byte(text)} }

func query(text string) pgproto3.Message { return &pgproto3.Query{String: text} }

var idle, inBlock = &pgproto3.ReadyForQuery{TxStatus: 'I'}, &pgproto3.ReadyForQuery{TxStatus: 'T'}

func TestPostgres_FindsTheCommit(t *testing.T) {
	p := newPostgres()
	exchange(t, p, idle, &pgproto3.Parse{Name: "s1", Query: "INSERT INTO orders VALUES ($1)"}, &pgproto3.Sync{}, idle)
	insert := []pgproto3.Message{&pgproto3.Bind{PreparedStatement: "s1"}, &pgproto3.Execute{}, &pgproto3.Sync{}}

	commits, last := exchange(t, p, append(insert, tag("INSERT 0 1"), idle)...)
	require.Equal(t, []string{"", "", "INSERT orders"}, commits, "the Sync commits")
	require.Equal(t, "INSERT orders", last.committed)

	_, last = exchange(t, p, append(insert, tag("INSERT 0 0"), idle)...)
	require.Equal(t, reply{done: true}, last, "a conflict has changed nothing")

	exchange(t, p, query("BEGIN"), tag("BEGIN"), inBlock)
	commits, last = exchange(t, p, append(insert, tag("INSERT 0 1"), inBlock)...)
	require.Equal(t, []string{"", "", ""}, commits)
	require.Empty(t, last.committed)
	commits, last = exchange(t, p, query("COMMIT"), tag("COMMIT"))
	require.Equal(t, []string{"INSERT orders"}, commits)
	require.Equal(t, "INSERT orders", last.announces, "the tag tells the client before ReadyForQuery does")
	_, last = exchange(t, p, idle)
	require.Equal(t, "INSERT orders", last.committed)

	_, last = exchange(t, p, append(insert, &pgproto3.ErrorResponse{Severity: "ERROR", Code: "25006"}, idle)...)
	require.Equal(t, reply{done: true, failed: true, readOnly: true}, last)
}

func TestPostgres_KnowsWhatItListensTo(t *testing.T) {
	p, c := newPostgres(), Connection{}
	exchange(t, p, &pgproto3.BackendKeyData{ProcessID: 7, SecretKey: []byte("abcd")}, idle, query(`LISTEN "jobs"`))
	p.describe(&c)
	require.Equal(t, Connection{Waiting: true, Backend: 7}, c)
	exchange(t, p, tag("LISTEN"), idle, query("LISTEN other"), &pgproto3.ErrorResponse{Code: "25006"}, idle)
	p.describe(&c)
	require.Equal(t, Connection{Duties: []string{"LISTEN jobs"}, Backend: 7}, c)
}

func TestRedis_MatchesRepliesBetweenMessages(t *testing.T) {
	r := &redis{duties: map[string]bool{}}
	requests := streamOf([]byte("MULTI\r\n*2\r\n$4\r\nincr\r\n$8\r\nvisit:42\r\nEXEC\r\nSUBSCRIBE news\r\n"+
		"BRPOP slow fast 5\r\n"), io.Discard)
	var commits, committed []string
	for range 5 {
		name, err := r.readRequest(requests)
		require.NoError(t, err)
		commits = append(commits, name)
	}
	require.Equal(t, []string{"", "", "INCR visit:*", "", ""}, commits)
	replies := streamOf([]byte("+OK\r\n>3\r\n+message\r\n+news\r\n$2\r\n\r\n\r\n+QUEUED\r\n|1\r\n+a\r\n:1\r\n*1\r\n:1\r\n"+
		"*3\r\n+subscribe\r\n+news\r\n:1\r\n"), io.Discard)
	for range 5 {
		got, err := r.readReply(replies)
		require.NoError(t, err)
		committed = append(committed, got.committed)
	}
	require.Equal(t, []string{"", "", "", "INCR visit:*", ""}, committed)
	var c Connection
	r.describe(&c)
	require.Equal(t, Connection{Waiting: true, Duties: []string{"BRPOP fast", "SUBSCRIBE news"}}, c)
}

func TestStream_HoldsOnlyTheEndOfALargeMessage(t *testing.T) {
	data, err := query("INSERT INTO files VALUES ('" + strings.Repeat("x", 5<<20) + "')").Encode(nil)
	require.NoError(t, err)
	var passed bytes.Buffer
	s := streamOf(data, &passed)
	commits, err := newPostgres().readRequest(s)
	require.NoError(t, err)
	require.Equal(t, "INSERT files", commits)
	require.Less(t, passed.Len(), len(data))
	require.Less(t, s.held.Cap(), 1<<20)
	require.NoError(t, s.flush())
	require.True(t, bytes.Equal(data, passed.Bytes()))
}

func TestPattern(t *testing.T) {
	for key, want := range map[string]string{
		"order:abcdefab-abcd-4bcd-abcd-abcdefabcdef": "order:*", "bull:mail:17:lock": "bull:mail:*:lock",
		"sess:Xk3-ab_Q9z": "sess:*", "visits": "visits", "celery\x06\x163": "celery*",
	} {
		require.Equal(t, want, Pattern(key))
	}
}
