package search

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/logs"
)

func TestFilter_LogsQL(t *testing.T) {
	for want, filter := range map[string]Filter{
		`*`: {},
		`({namespace="paws"} or {namespace="pawskind-system"} "pawskind.environment":in("paws","") event:*)`: {
			Sources: []Source{{Namespace: "paws"}}, Events: Events{"pawskind-system", "paws"},
		},
		`({namespace="paws"} (service:in("postgres","redis-1") or pod:in("postgres","redis-1")))`: {
			Sources: []Source{{"paws", []string{"patroni", "redis-1"}}},
		},
		`level:in(error,fatal) "connection refused"`: {Level: logs.Error, Text: "connection refused"},
		`~"conn.*\\.svc"`: {Text: "conn*.svc"},
		`trace:="7089"`:   {Trace: "7089", Query: "status:>=500 or x"},
	} {
		require.Equal(t, want, filter.LogsQL())
	}
}

func TestFilter_Matcher(t *testing.T) {
	entry := logs.Entry{Record: logs.Record{Level: logs.Warn, Message: "dial tcp: connection refused by redis-1.svc"}}
	for name, c := range map[string]struct {
		filter Filter
		want   bool
	}{
		"everything":        {Filter{}, true},
		"a phrase":          {Filter{Text: "connection refused"}, true},
		"no whole word":     {Filter{Text: "connect"}, false},
		"a part of a word":  {Filter{Text: "connect*"}, true},
		"a special ending":  {Filter{Text: "tcp:"}, true},
		"other case":        {Filter{Text: "Refused"}, false},
		"a worse level":     {Filter{Level: logs.Error}, false},
		"the level":         {Filter{Level: logs.Warn}, true},
		"another trace":     {Filter{Trace: "x"}, false},
		"not only an event": {Filter{Events: Events{"pawskind-system", "paws"}}, true},
	} {
		require.Equal(t, c.want, c.filter.Matcher()(entry), name)
	}
}

func TestFilter_MatcherOfEvents(t *testing.T) {
	match := Filter{Events: Events{"pawskind-system", "paws"}}.Matcher()
	event := func(attributes ...logs.Attribute) logs.Entry {
		return logs.Entry{Namespace: "pawskind-system", Record: logs.Record{Event: "Elected", Attributes: attributes}}
	}
	require.False(t, match(logs.Entry{Namespace: "pawskind-system"}), "another message of the operator")
	require.True(t, match(event()), "of an earlier version")
	require.True(t, match(event(logs.Attribute{Key: logs.EnvironmentKey, Value: "paws"})))
	require.False(t, match(event(logs.Attribute{Key: logs.EnvironmentKey, Value: "shop"})))
}

func TestClient_Search(t *testing.T) {
	const rows = `{"_time":"2026-12-19T21:00:02Z","_msg":"second status=200","service":"backend","pod":"b","status":"200"}
{"_time":"2026-12-19T21:00:01Z","_msg":"first","_stream":"{}","_stream_id":"1","level":"error","pod":"b","trace":"7089"}
{"_time":"2026-12-19T21:00:01Z","_msg":"first","_stream":"{}","_stream_id":"1","level":"error","pod":"b","trace":"7089"}
`
	var asked map[string]string
	client := Client{Get: func(_ context.Context, path string, parameters map[string]string) (io.ReadCloser, error) {
		require.Equal(t, "select/logsql/query", path)
		asked = parameters
		return io.NopCloser(strings.NewReader(rows)), nil
	}}
	since := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	found, err := client.Search(t.Context(), Filter{Query: "x"}, since, 10)
	require.NoError(t, err)
	require.Equal(t, map[string]string{
		"query": "x", "extra_filters": "*", "limit": "10", "start": "2026-12-19T21:00:00Z",
	}, asked)
	require.Equal(t, []logs.Entry{
		{Pod: "b", Record: logs.Record{Time: since.Add(time.Second), Level: logs.Error, Message: "first", Trace: "7089"}},
		{Pod: "b", Service: "backend", Record: logs.Record{
			Time: since.Add(2 * time.Second), Message: "second status=200",
			Attributes: []logs.Attribute{{Key: "status", Value: "200"}},
		}},
	}, found, "sorted by time, without what was sent twice")
}

// The newest records are found without a search of all older ones.
func TestClient_Search_GoesBackInTime(t *testing.T) {
	now := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	var starts []string
	client := Client{Now: func() time.Time { return now }}
	client.Get = func(_ context.Context, _ string, parameters map[string]string) (io.ReadCloser, error) {
		starts = append(starts, parameters["start"])
		row := fmt.Sprintf("{\"_time\":%q,\"_msg\":\"from %[1]s\"}\n", parameters["start"])
		return io.NopCloser(strings.NewReader(row)), nil
	}
	found, err := client.Search(t.Context(), Filter{Text: "x"}, time.Time{}, 2)
	require.NoError(t, err)
	require.Equal(t, []string{"2026-12-19T20:45:00Z", "2026-12-19T19:00:00Z"}, starts)
	require.Equal(t, "from 2026-12-19T19:00:00Z", found[0].Message)
	require.Equal(t, "from 2026-12-19T20:45:00Z", found[1].Message)

	starts = nil
	_, err = client.Search(t.Context(), Filter{Text: "x"}, now.Add(-time.Minute), 2)
	require.NoError(t, err)
	require.Equal(t, []string{"2026-12-19T20:59:00Z"}, starts, "not before the wanted time")
}

func TestClient_Newest_BeforeATime(t *testing.T) {
	end := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	var asked map[string]string
	client := Client{Get: func(_ context.Context, _ string, parameters map[string]string) (io.ReadCloser, error) {
		asked = parameters
		return io.NopCloser(strings.NewReader(`{"_time":"2026-12-19T20:59:00Z","_msg":"x"}`)), nil
	}}
	found, err := client.Newest(t.Context(), Filter{}, Period{End: end}, 1)
	require.NoError(t, err)
	require.Len(t, found, 1)
	require.Equal(t, "2026-12-19T20:45:00Z", asked["start"])
	require.Equal(t, "2026-12-19T20:59:59.999999999Z", asked["end"])
}

// The engine sorts all records of a part, so the first parts are short.
func TestClient_Oldest_SearchesLongerAndLongerParts(t *testing.T) {
	start := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	var parts []string
	client := Client{Now: func() time.Time { return start.Add(time.Minute) }}
	client.Get = func(_ context.Context, _ string, parameters map[string]string) (io.ReadCloser, error) {
		require.Equal(t, "* | sort by (_time) limit 5", parameters["query"])
		parts = append(parts, parameters["start"]+" "+parameters["end"])
		return io.NopCloser(strings.NewReader("")), nil
	}
	found, err := client.Oldest(t.Context(), Filter{}, Period{Start: start}, 5)
	require.NoError(t, err)
	require.Empty(t, found)
	require.Equal(t, []string{
		"2026-12-19T21:00:00Z 2026-12-19T21:00:09.999999999Z", "2026-12-19T21:00:10Z 2026-12-19T21:00:59.999999999Z",
	}, parts)
}

// After a restart, the engine has some records twice. They neither show nor take the place of others.
func TestClient_LeavesNoGapBecauseOfDuplicates(t *testing.T) {
	start := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	var rows []string
	for i := range fewRecords {
		at := start.Add(time.Duration(i) * time.Millisecond).Format(time.RFC3339Nano)
		for _, name := range []string{"a", "b", "a", "b"} {
			rows = append(rows, fmt.Sprintf("{\"_time\":%q,\"_msg\":\"%s%d\"}\n", at, name, i))
		}
	}
	client := Client{Now: func() time.Time { return start.Add(firstWindow) }}
	client.Get = func(_ context.Context, _ string, parameters map[string]string) (io.ReadCloser, error) {
		_, first, fromStart := strings.Cut(parameters["query"], "limit ")
		limit, err := strconv.Atoi(cmp.Or(first, parameters["limit"]))
		answer := rows[len(rows)-limit:]
		if fromStart {
			answer = rows[:limit]
		}
		return io.NopCloser(strings.NewReader(strings.Join(answer, ""))), err
	}
	messages := func(found []logs.Entry, err error) (list []string) {
		require.NoError(t, err)
		for _, entry := range found {
			list = append(list, entry.Message)
		}
		return list
	}
	require.Equal(t, []string{"a1998", "b1998", "a1999", "b1999"},
		messages(client.Newest(t.Context(), Filter{}, Period{Start: start}, 4)))
	require.Equal(t, []string{"a0", "b0", "a1"}, messages(client.Oldest(t.Context(), Filter{}, Period{Start: start}, 3)))
}

func TestClient_Count(t *testing.T) {
	start := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	client := Client{Get: func(_ context.Context, path string, parameters map[string]string) (io.ReadCloser, error) {
		require.Equal(t, "select/logsql/hits", path)
		require.Equal(t, "10s", parameters["step"])
		return io.NopCloser(strings.NewReader(`{"hits":[
			{"fields":{"level":"error"},"timestamps":["2026-12-19T21:00:00Z","2026-12-19T21:00:10Z"],"values":[3,4],"total":7},
			{"fields":{},"timestamps":["2026-12-19T21:00:10Z"],"values":[5],"total":5}]}`)), nil
	}}
	counts, err := client.Count(t.Context(), Filter{}, Period{start, start.Add(time.Minute)}, 10*time.Second)
	require.NoError(t, err)
	require.Equal(t, Counts{
		logs.Error: {start: 3, start.Add(10 * time.Second): 4}, "": {start.Add(10 * time.Second): 5},
	}, counts)
}
