package receive

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	commonv1 "go.opentelemetry.io/proto/otlp/common/v1"
	tracev1 "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/paws360/pawskind/internal/stack/traces"
)

func attribute(key, value string) *commonv1.KeyValue {
	return &commonv1.KeyValue{
		Key: key, Value: &commonv1.AnyValue{Value: &commonv1.AnyValue_StringValue{StringValue: value}},
	}
}

// request returns the body that an app sends.
func request(t *testing.T, spans ...*tracev1.Span) []byte {
	t.Helper()
	body, err := proto.Marshal(&tracev1.TracesData{ResourceSpans: []*tracev1.ResourceSpans{
		{ScopeSpans: []*tracev1.ScopeSpans{{Spans: spans}}},
	}})
	require.NoError(t, err)
	return body
}

func TestDecode(t *testing.T) {
	start := time.Date(2026, 12, 19, 12, 0, 0, 0, time.UTC)
	header := &commonv1.AnyValue{Value: &commonv1.AnyValue_ArrayValue{ArrayValue: &commonv1.ArrayValue{
		Values: []*commonv1.AnyValue{attribute("", "5f0c").Value},
	}}}
	found, err := decode(request(t, &tracev1.Span{
		TraceId: []byte{0x4b, 0xf9}, SpanId: []byte{1}, ParentSpanId: []byte{2},
		Name: "GET", Kind: tracev1.Span_SPAN_KIND_SERVER,
		StartTimeUnixNano: uint64(start.UnixNano()), EndTimeUnixNano: uint64(start.Add(time.Second / 4).UnixNano()),
		Status: &tracev1.Status{Code: tracev1.Status_STATUS_CODE_ERROR},
		Events: []*tracev1.Span_Event{{Attributes: []*commonv1.KeyValue{attribute("exception.message", "timed out")}}},
		Attributes: []*commonv1.KeyValue{
			{Key: "http.request.header.x-trace-id", Value: header}, attribute("thread.name", "main"),
			attribute("http.response.header.x-trace-id", "70891c55"),
			{Key: "http.response.status_code", Value: &commonv1.AnyValue{Value: &commonv1.AnyValue_IntValue{IntValue: 500}}},
			attribute("db.query.text", strings.Repeat("é", maxValue)),
		},
	}))
	require.NoError(t, err)
	require.Len(t, found, 1)
	span := found[0]
	require.Equal(t, []string{"4bf9", "01", "02", "GET", "server", "70891c55", "timed out"},
		[]string{span.Trace, span.ID, span.Parent, span.Name, span.Kind, span.Request, span.Error})
	require.Equal(t, start, span.Start)
	require.InDelta(t, 0.25, span.Seconds, 1e-9)
	require.Equal(t, "500", span.Attributes["http.response.status_code"])
	require.Equal(t, strings.Repeat("é", maxValue/2), span.Attributes["db.query.text"])
	require.Equal(t, "5f0c", span.Attributes[traces.SentID])
	require.NotContains(t, span.Attributes, "thread.name")

	_, err = decode([]byte("no protobuf"))
	require.Error(t, err)
}

func TestServer_StoresSpansOfItsPod(t *testing.T) {
	var stored string
	status := http.StatusOK
	search := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		stored = r.URL.String() + "\n" + string(body)
		w.WriteHeader(status)
	}))
	defer search.Close()
	member := func(_ context.Context, ip string) string { return "member at " + ip }
	s := &server{namespace: "shop", service: "backend", pod: "backend-1", url: search.URL, member: member}
	send := func(kind string, body []byte, zip bool) int {
		r := httptest.NewRequest(http.MethodPost, "/v1/traces", bytes.NewReader(body))
		r.Header.Set("Content-Type", kind)
		if zip {
			r.Header.Set("Content-Encoding", "gzip")
		}
		answer := httptest.NewRecorder()
		s.take(answer, r)
		return answer.Code
	}
	const protobuf = "application/x-protobuf"
	body := request(t, &tracev1.Span{Name: "at the start", Kind: tracev1.Span_SPAN_KIND_CLIENT}, &tracev1.Span{
		Name: "GET", Kind: tracev1.Span_SPAN_KIND_CLIENT, ParentSpanId: []byte{1},
		Attributes: []*commonv1.KeyValue{attribute("network.peer.address", "10.0.0.7")},
	})
	var packed bytes.Buffer
	writer := gzip.NewWriter(&packed)
	_, err := writer.Write(body)
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	require.Equal(t, http.StatusOK, send(protobuf, packed.Bytes(), true))
	for _, part := range []string{
		"/insert/jsonline?", `"spans":"shop"`, `"service":"backend"`, `"pod":"backend-1"`, `"member":"member at 10.0.0.7"`,
	} {
		require.Contains(t, stored, part)
	}
	require.NotContains(t, stored, "at the start")

	status = http.StatusInternalServerError
	require.Equal(t, http.StatusServiceUnavailable, send(protobuf, body, false), "the app keeps the spans and tries again")

	require.Equal(t, http.StatusBadRequest, send("application/json", []byte("{}"), false))
	require.Equal(t, http.StatusBadRequest, send(protobuf, []byte("x"), true))
	packed.Reset()
	writer = gzip.NewWriter(&packed)
	_, err = writer.Write(make([]byte, maxBody+1))
	require.NoError(t, err)
	require.NoError(t, writer.Close())
	require.Equal(t, http.StatusBadRequest, send(protobuf, packed.Bytes(), true),
		"a small request can unpack to a large one")
}

func TestMembers(t *testing.T) {
	now, lookups := time.Now(), 0
	names := map[string][]string{
		"10.0.0.2": {"redis-2.redis.shop.svc.cluster.local."}, "10.0.0.3": {"patroni-3.patroni.shop.svc.cluster.local."},
		"10.0.0.4": {"web.shop.svc.cluster.local."},
	}
	m := &Members{Now: func() time.Time { return now }, Lookup: func(_ context.Context, ip string) ([]string, error) {
		lookups++
		return names[ip], nil
	}}
	for ip, want := range map[string]string{
		"10.0.0.2": "redis-2", "10.0.0.3": "patroni-3", "10.0.0.4": "", "10.0.0.5": "", "no address": "",
	} {
		require.Equal(t, want, m.At(t.Context(), ip), ip)
	}
	before := lookups
	require.Equal(t, "redis-2", m.At(t.Context(), "10.0.0.2"))
	require.Equal(t, before, lookups)
	now = now.Add(2 * knownFor)
	names["10.0.0.2"] = []string{"redis-1.redis.shop.svc.cluster.local."} // another pod has the address now
	require.Equal(t, "redis-1", m.At(t.Context(), "10.0.0.2"))
}

// Each empty span has two bytes in a request, and hundreds in memory.
func TestDecode_RefusesWhatWouldFillTheMemory(t *testing.T) {
	_, err := decode(request(t, slices.Repeat([]*tracev1.Span{{}}, 100_000)...))
	require.ErrorContains(t, err, "too many")
	_, err = decode(request(t, &tracev1.Span{Events: slices.Repeat([]*tracev1.Span_Event{{}}, 200_000)}))
	require.ErrorContains(t, err, "too many")
	usual := &tracev1.Span{
		Name: strings.Repeat("x", 5000), Attributes: slices.Repeat([]*commonv1.KeyValue{attribute("a", "b")}, 40),
	}
	spans, err := decode(request(t, slices.Repeat([]*tracev1.Span{usual}, 512)...))
	require.NoError(t, err)
	require.Len(t, spans[0].Name, maxValue)
}
