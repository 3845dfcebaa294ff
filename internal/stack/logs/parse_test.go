package logs

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The lines are copied from real servers and libraries.
func TestParse(t *testing.T) {
	const id = "70891c55-08f3-46de-bd37-b8654b6988f9"
	for name, c := range map[string]struct {
		line string
		want Record
	}{
		"PostgreSQL": {
			"2026-12-19 21:46:49.310 UTC [61] LOG:  database system is ready to accept connections",
			Record{Level: Info, Message: "database system is ready to accept connections"},
		},
		"PostgreSQL with the trace of an app": {
			"2026-12-19 21:46:49.310 UTC [61] paws360@paws360 " + id + ` ERROR:  relation "x" does not exist at character 15`,
			Record{Level: Error, Trace: id, Message: `relation "x" does not exist at character 15`},
		},
		"PostgreSQL with an app without a trace": {
			"2026-12-19 21:46:49.310 UTC [61] paws360@paws360 PostgreSQL JDBC Driver FATAL:  terminating connection",
			Record{Level: Fatal, Message: "terminating connection"},
		},
		"Patroni": {
			"2026-12-19 21:47:54,456 INFO: no action. I am (patroni-1), a secondary",
			Record{Level: Info, Message: "no action. I am (patroni-1), a secondary"},
		},
		"Redis": {
			"123:M 19 Dec 2026 21:47:03.116 * Background RDB transfer terminated with success",
			Record{Level: Info, Message: "Background RDB transfer terminated with success"},
		},
		"Sentinel": {
			"1:X 19 Dec 2026 21:47:05.299 # +sdown sentinel c7c4 @ mymaster redis-1 6379",
			Record{Level: Warn, Message: "+sdown sentinel c7c4 @ mymaster redis-1 6379"},
		},
		"etcd": {
			`{"level":"warn","ts":"t","caller":"etcdserver/raft.go:426","msg":"leader is slow","to":"8e9e","took":"1.2s","n":3}`,
			Record{
				Level: Warn, Logger: "etcdserver/raft.go:426", Message: "leader is slow to=8e9e took=1.2s n=3",
				Attributes: []Attribute{{"to", "8e9e"}, {"took", "1.2s"}, {"n", "3"}},
			},
		},
		"the backend": {
			`{"timestamp":"t","level":"INFO","service":"backend","trace_id":"` + id + `","message":"GET /api answered 200"}`,
			Record{Level: Info, Trace: id, Message: "GET /api answered 200"},
		},
		"a stack trace in an object": {
			`{"level":"ERROR","message":"boom","stack_trace":"java.lang.Error: boom\n\tat A.b(A.java:1)\n"}`,
			Record{Level: Error, Message: "boom\njava.lang.Error: boom\n\tat A.b(A.java:1)"},
		},
		"pino": {`{"level":50,"time":1,"pid":1,"msg":"boom"}`, Record{Level: Error, Message: "boom"}},
		"an event of the operator": {
			`{"level":"info","ts":"t","msg":"patroni-2 leads PostgreSQL","pawskind.event":"LeaderElected",` +
				`"pawskind.environment":"shop"}`,
			Record{
				Level: Info, Event: "LeaderElected", Message: "patroni-2 leads PostgreSQL",
				Attributes: []Attribute{{EnvironmentKey, "shop"}},
			},
		},
		"structlog": {`{"event":"paid","level":"info","order":7}`, Record{
			Level: Info, Message: "paid order=7", Attributes: []Attribute{{"order", "7"}},
		}},
		"an event of an app": {`{"event":"order_created","msg":"paid"}`, Record{
			Message: "paid event=order_created", Attributes: []Attribute{{"event", "order_created"}},
		}},
		"Kubernetes": {
			`I1219 21:46:58.040820       1 alloc.go:329] "allocated clusterIPs" service="paws360/backend"`,
			Record{Level: Info, Logger: "alloc.go:329", Message: `"allocated clusterIPs" service="paws360/backend"`},
		},
		"Spring Boot": {
			"2026-12-19T21:47:13.946Z  WARN 1 --- [portal] [           main] o.s.web.Servlet : slow",
			Record{Level: Warn, Logger: "o.s.web.Servlet", Message: "slow"},
		},
		"Go's slog": {"2026/12/19 21:47:04 INFO network policies are in place", Record{
			Level: Info, Message: "network policies are in place",
		}},
		"nginx": {"2026/12/19 21:47:04 [error] 31#31: *1 open() failed", Record{
			Level: Error, Message: "31#31: *1 open() failed",
		}},
		"coloured":  {"\x1b[33mWARN\x1b[0m deprecated", Record{Level: Warn, Message: "WARN deprecated"}},
		"text":      {"Listening on :3000", Record{Message: "Listening on :3000"}},
		"no object": {`{not json`, Record{Message: "{not json"}},
	} {
		t.Run(name, func(t *testing.T) {
			got := Parse(c.line)
			got.headed = false
			require.Equal(t, c.want, got)
		})
	}
}

func TestMessages(t *testing.T) {
	start := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	at := func(ms int, stream, text string) Line {
		return Line{start.Add(time.Duration(ms) * time.Millisecond), stream, text}
	}
	records, starts := Messages([]Line{
		at(0, "stdout", "2026-12-19T21:47:13.946Z ERROR 1 --- [main] a.B : failed"),
		at(1, "stdout", "java.lang.IllegalStateException: no"),
		at(1, "stderr", "a line of the other stream"),
		at(2, "stdout", "\tat a.B.c(B.java:7)"),
		at(3, "stdout", "Caused by: java.io.IOException"),
		at(4, "stdout", "2026-12-19T21:47:13.950Z  INFO 1 --- [main] a.B : next"),
		at(400, "stdout", "printed later"),
		at(500, "stderr", "2026-12-19 21:46:49.310 UTC [61] a@b [app] ERROR:  duplicate key"),
		at(501, "stderr", "2026-12-19 21:46:49.310 UTC [61] a@b [app] DETAIL:  Key (id)=(1) already exists."),
	})
	var messages []string
	for _, r := range records {
		messages = append(messages, r.Message)
	}
	require.Equal(t, []string{
		"failed\njava.lang.IllegalStateException: no\n\tat a.B.c(B.java:7)\nCaused by: java.io.IOException",
		"a line of the other stream",
		"next",
		"printed later",
		"duplicate key\nDETAIL: Key (id)=(1) already exists.",
	}, messages)
	require.Equal(t, []int{0, 2, 5, 6, 7}, starts)
}

func BenchmarkParse(b *testing.B) {
	lines := map[string]string{
		"object": `{"timestamp":"2026-12-19T21:47:27.469Z","level":"INFO","service":"backend","trace_id":"",` +
			`"message":"GET /api","method":"GET","path":"/api/courses","status":200,"duration_ms":12}`,
		"text":  "2026-12-19 21:47:54,456 INFO: no action. I am (patroni-1), a secondary",
		"plain": "Listening on :3000, without any known format, but with many words in one line",
	}
	for name, line := range lines {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				Parse(line)
			}
		})
	}
}
