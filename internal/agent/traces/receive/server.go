package receive

import (
	"compress/gzip"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/agent/logs/collect"
	"github.com/paws360/pawskind/internal/stack/traces"
)

// Address is where a pod's apps send their spans, as OTLP by HTTP. It is the default of OpenTelemetry.
const Address = "127.0.0.1:4318"

// maxBody limits the bytes of a request.
const maxBody = 4 << 20

// server takes the spans of one pod.
type server struct {
	namespace, service, pod string
	// url is VictoriaLogs' address for rows.
	url string
	// member returns the database member at an IP address, or nothing.
	member func(ctx context.Context, ip string) string
	// one lets an app send one request at a time, so that it cannot fill the agent's memory.
	one sync.Mutex
}

func (s *server) serve(listener net.Listener) *http.Server {
	mux := http.NewServeMux()
	mux.HandleFunc("POST /v1/traces", s.take)
	h := &http.Server{Handler: mux, ReadTimeout: 30 * time.Second, IdleTimeout: 5 * time.Minute}
	go func() { _ = h.Serve(listener) }()
	return h
}

func (s *server) take(w http.ResponseWriter, r *http.Request) {
	s.one.Lock()
	defer s.one.Unlock()
	found, err := read(w, r)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	var rows []byte
	for _, span := range found {
		if span.Parent == "" && span.Kind == traces.Client {
			continue // no request caused it, such as a statement at the start of the app
		}
		span.Service, span.Pod = s.service, s.pod
		if address := span.Attributes[traces.PeerAddress]; address != "" && span.Kind == traces.Client {
			span.Member = s.member(r.Context(), address)
		}
		row, err := span.Row(s.namespace)
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		rows = append(rows, row...)
	}
	if err := collect.Send(r.Context(), s.url+"/insert/jsonline?"+traces.RowQuery, rows); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable) // the app sends them again
		return
	}
	w.Header().Set("Content-Type", "application/x-protobuf")
}

// read returns the spans of a request.
func read(w http.ResponseWriter, r *http.Request) ([]traces.Span, error) {
	if kind := r.Header.Get("Content-Type"); !strings.HasPrefix(kind, "application/x-protobuf") {
		return nil, errors.New("set OTEL_EXPORTER_OTLP_PROTOCOL to http/protobuf")
	}
	body := io.Reader(http.MaxBytesReader(w, r.Body, maxBody))
	if r.Header.Get("Content-Encoding") == "gzip" {
		var err error
		if body, err = gzip.NewReader(body); err != nil {
			return nil, err
		}
	}
	content, err := io.ReadAll(io.LimitReader(body, maxBody+1))
	if err == nil && len(content) > maxBody {
		err = errors.New("the request is too large")
	}
	if err != nil {
		return nil, err
	}
	return decode(content)
}
