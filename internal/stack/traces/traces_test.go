package traces

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/logs"
)

var noon = time.Date(2026, 12, 19, 12, 0, 0, 0, time.UTC)

func at(ms int) time.Time { return noon.Add(time.Duration(ms) * time.Millisecond) }

func TestSpan_SurvivesTheLogSearch(t *testing.T) {
	span := Span{
		Trace: "4bf9", ID: "1", Parent: "2", Request: "r", Service: "backend", Pod: "backend-1", Name: "GET", Kind: Client,
		Start: at(5), Seconds: 0.25, Error: "boom", Member: "redis-2", Attributes: map[string]string{"db.system": "redis"},
	}
	row, err := span.Row("shop")
	require.NoError(t, err)
	require.Contains(t, string(row), `"spans":"shop"`)
	got, err := readRow(row)
	require.NoError(t, err)
	require.Equal(t, span, got)
	require.Equal(t, at(255), got.End())

	_, err = readRow([]byte(`{"_time":"yesterday"}`))
	require.Error(t, err)
}

// Patroni logs the promotion at once, and the operator notices a new Redis master up to seconds later.
func TestDatabase_NamesWhoAnswered(t *testing.T) {
	pg := postgres([]string{"db"}, []change{{at(0), "patroni-2"}, {at(2000), "patroni-1"}})
	cache := redis(nil, []change{{at(0), "redis-1"}, {at(4000), "redis-3"}})
	const all = "patroni-1.patroni.shop.svc,patroni-2.patroni.shop.svc,patroni-3.patroni.shop.svc"
	for name, c := range map[string]struct {
		database
		host, known, failure string
		start, end           int
		member, role         string
	}{
		"before a failover":             {pg, all, "", "", 100, 200, "patroni-2", "primary"},
		"a query that waited for it":    {pg, all, "", "", 100, 2100, "patroni-1", "primary"},
		"a query that failed by it":     {pg, all, "", "timeout", 100, 2100, "patroni-2", "primary"},
		"by the leader's Service":       {pg, "patroni-leader:5432", "", "", 2100, 2200, "patroni-1", "primary"},
		"by an alias":                   {pg, "db", "", "", 2100, 2200, "patroni-1", "primary"},
		"by the replicas' Service":      {pg, "patroni-replica", "", "", 2100, 2200, "", "replica"},
		"one member":                    {pg, "patroni-3.patroni.shop.svc", "", "", 2100, 2200, "patroni-3", "replica"},
		"another server":                {pg, "warehouse.example.org", "", "", 100, 200, "", ""},
		"before the first known leader": {pg, all, "", "", -200, -100, "", "primary"},
		"a new master":                  {cache, "10.0.0.3", "redis-3", "", 2000, 2010, "redis-3", "master"},
		"its replica":                   {cache, "10.0.0.2", "redis-2", "", 2000, 2010, "redis-2", "replica"},
	} {
		t.Run(name, func(t *testing.T) {
			span := Span{
				Start: at(c.start), Seconds: float64(c.end-c.start) / 1000, Error: c.failure, Member: c.known,
				Attributes: map[string]string{"server.address": c.host},
			}
			member, role := c.answer(span)
			require.Equal(t, []string{c.member, c.role}, []string{member, role})
		})
	}
}

func TestMasters(t *testing.T) {
	require.Equal(t, []change{{time.Time{}, "redis-2"}}, masters(nil, "redis-2"))
	election := logs.Entry{Record: logs.Record{Time: at(0), Message: "redis-3 is the Redis master"}}
	require.Equal(t, []change{{at(0), "redis-3"}}, masters([]logs.Entry{election}, "redis-2"))
}

func TestTrace_Rows(t *testing.T) {
	query := func(id string, ms int) Span {
		return Span{
			ID: id, Parent: "api", Service: "backend", Kind: Client, Start: at(ms), Seconds: 0.002,
			Member: "patroni-1", Role: "primary",
			Attributes: map[string]string{"db.system.name": "postgresql", "db.query.text": "SELECT *\n  FROM seats"},
		}
	}
	trace := Trace{Spans: waterfall([]Span{
		query("q2", 30), query("q1", 20), query("q3", 40),
		{
			ID: "call", Parent: "page", Service: "frontend", Kind: Client, Start: at(5), Seconds: 0.08,
			Attributes: map[string]string{"http.request.method": "GET", "url.full": "http://backend:8080/api"},
		},
		{
			ID: "api", Parent: "call", Service: "backend", Kind: Server, Start: at(10), Seconds: 0.07,
			Attributes: map[string]string{
				"http.request.method": "GET", "http.route": "/api", "url.path": "/api", "url.query": "q=1",
				"http.response.status_code": "200",
			},
		},
		{
			ID: "page", Parent: "the browser's", Service: "frontend", Kind: Server, Start: at(0), Seconds: 0.1,
			Error: "b\x1b[31mad", Name: "page",
		},
	})}
	ms := time.Millisecond
	require.Equal(t, []Row{
		{0, 0, 100 * ms, "frontend", "page", 1, "bad"},
		{1, 5 * ms, 80 * ms, "frontend", "GET http://backend:8080/api", 1, ""},
		{2, 10 * ms, 70 * ms, "backend", "GET /api?q=1 answered 200", 1, ""},
		{3, 20 * ms, 22 * ms, "patroni-1 (primary)", "SELECT * FROM seats", 3, ""},
	}, trace.Rows())
}

func TestReader_HealthChecksAreNotListed(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{}
	env.Spec.Apps = []v1alpha1.AppSpec{{Name: "backend", Health: v1alpha1.AppHealthSpec{ReadinessPath: "/ready"}}}
	for path, want := range map[string]bool{"/ready": true, "/api": false} {
		span := Span{Service: "backend", Attributes: map[string]string{"url.path": path}}
		require.Equal(t, want, Reader{Env: env}.isHealthCheck(span), path)
	}
}

// Each app sends its spans by itself, so the first ones are there seconds before the last ones.
func TestIsComplete(t *testing.T) {
	page := Span{ID: "page", Parent: "the browser's", Kind: Server}
	call := Span{ID: "call", Parent: "page", Kind: Client, Attributes: map[string]string{"server.address": "backend"}}
	api := Span{ID: "api", Parent: "call", Kind: Server}
	query := Span{
		ID: "query", Parent: "api", Kind: Client,
		Attributes: map[string]string{"server.address": "patroni-leader"},
	}
	for name, c := range map[string]struct {
		spans []Span
		want  bool
	}{
		"all":                     {[]Span{page, call, api, query}, true},
		"the backend's are late":  {[]Span{page, call}, false},
		"the frontend's are late": {[]Span{api, query}, true},
		"a query without its app": {[]Span{page, call, query}, false},
	} {
		require.Equal(t, c.want, isComplete(c.spans, []string{"backend", "frontend"}), name)
	}
	require.True(t, isComplete([]Span{page, call}, nil), "the backend records nothing")
}

func TestTrace_HasMessagesOfAllApps(t *testing.T) {
	trace := Trace{Spans: []Span{
		{Service: "frontend", Kind: Server}, {Service: "backend", Kind: Server}, {Service: "job"},
	}}
	message := func(service string) logs.Entry { return logs.Entry{Service: service} }
	trace.Logs = []logs.Entry{message("frontend")}
	require.False(t, trace.hasMessages())
	trace.Logs = append(trace.Logs, message("backend"))
	require.True(t, trace.hasMessages())
}

func TestOptions_First(t *testing.T) {
	span := func(trace, id string, ms int, seconds float64) Span {
		return Span{Trace: trace, ID: id, Start: at(ms), Seconds: seconds}
	}
	spans := []Span{
		span("a", "1", 0, 2), span("a", "2", 1, 2), span("b", "3", 2, 0.1), span("c", "4", 3, 2), span("d", "5", 4, 2),
	}
	list := Options{Tail: 2, Slower: time.Second}.first(spans)
	require.Equal(t, []Span{span("c", "4", 3, 2), span("d", "5", 4, 2)}, list)
}

func TestTrace_Write(t *testing.T) {
	trace := Trace{ID: "4bf9", Spans: []Span{
		{ID: "1", Service: "backend", Name: "report", Start: at(0), Seconds: 1},
		{
			ID: "2", Parent: "1", Kind: Client, Start: at(500), Seconds: 0.25, Error: "timeout",
			Member: "patroni-2", Role: "primary",
			Attributes: map[string]string{"db.system.name": "postgresql", "db.query.summary": "SELECT seats"},
		},
	}}
	var out strings.Builder
	trace.Write(&out, false)
	_, lines, _ := strings.Cut(out.String(), "\n") // the first line has the local time
	require.Equal(t, ""+
		"   0.0 ms  ########################   1000 ms  backend  report\n"+
		"   500 ms              ######          250 ms    patroni-2 (primary)  SELECT seats  FAILED timeout\n", lines)
}
