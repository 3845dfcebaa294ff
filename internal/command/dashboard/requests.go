package dashboard

import (
	"cmp"
	"net/http"
	"strconv"
	"time"

	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/logs/search"
	"github.com/paws360/pawskind/internal/stack/traces"
)

// Requests are the newest requests that apps have recorded.
type Requests struct {
	// Recording are the apps that record their requests now.
	Recording []string  `json:"recording"`
	List      []Request `json:"list"`
}

// Request is what is known of a request at its first app.
type Request struct {
	ID      string    `json:"id"`
	Time    time.Time `json:"time"`
	Seconds float64   `json:"seconds"`
	App     string    `json:"app"`
	What    string    `json:"what"`
	Error   string    `json:"error,omitempty"`
}

// Waterfall is what a request did in all apps and databases, with the messages and events that explain it.
type Waterfall struct {
	Trace   string    `json:"trace"`
	Time    time.Time `json:"time"`
	Seconds float64   `json:"seconds"`
	Steps   []Step    `json:"steps"`
	Lines   []LogLine `json:"lines"`
}

// Step is a line of a waterfall. Its times are in seconds.
type Step struct {
	Depth   int     `json:"depth"`
	Offset  float64 `json:"offset"`
	Seconds float64 `json:"seconds"`
	Who     string  `json:"who"`
	What    string  `json:"what"`
	Times   int     `json:"times"`
	Error   string  `json:"error,omitempty"`
}

// listed is how many requests are shown, of how much time.
var listed = traces.Options{Since: 24 * time.Hour, Tail: 200}

func (s *Server) traces(request *http.Request) (traces.Reader, error) {
	t, err := s.get(request.Context())
	if err != nil {
		return traces.Reader{}, err
	}
	env, err := t.environment(request.Context())
	return traces.Reader{
		Search: search.Client{Get: t.SearchLogs, Now: time.Now}, Env: env, Operator: render.OperatorNamespace,
	}, err
}

// requests answers with the newest requests, the last one first.
func (s *Server) requests(request *http.Request) (any, error) {
	options := listed
	if text := request.URL.Query().Get("slower"); text != "" {
		milliseconds, err := strconv.Atoi(text)
		if err != nil {
			return nil, problem.New(problem.Usage, "%s is no number of milliseconds", text)
		}
		options.Slower = time.Duration(milliseconds) * time.Millisecond
	}
	reader, err := s.traces(request)
	if err != nil {
		return nil, err
	}
	found, err := reader.List(request.Context(), options)
	if err != nil {
		return nil, err
	}
	result := Requests{Recording: []string{}, List: make([]Request, len(found))}
	if tracing := reader.Env.Spec.Tracing; tracing != nil {
		result.Recording = tracing.Apps
	}
	for i, span := range found {
		result.List[len(found)-1-i] = Request{
			ID: cmp.Or(span.Request, span.Trace), Time: span.Start, Seconds: span.Seconds, App: span.Service, What: span.What(),
			Error: span.Error,
		}
	}
	return result, nil
}

// waterfalls answers with all requests that have an identifier.
func (s *Server) waterfalls(request *http.Request) (any, error) {
	reader, err := s.traces(request)
	if err != nil {
		return nil, err
	}
	found, err := reader.Await(request.Context(), request.URL.Query().Get("id"))
	if err != nil {
		return nil, err
	}
	result := make([]Waterfall, len(found))
	for i, trace := range found {
		result[i] = waterfallOf(trace)
	}
	return result, nil
}

func waterfallOf(trace traces.Trace) Waterfall {
	start, end := trace.Extent()
	w := Waterfall{
		Trace: trace.ID, Time: start, Seconds: end.Sub(start).Seconds(),
		Steps: []Step{}, Lines: make([]LogLine, len(trace.Logs)),
	}
	for _, row := range trace.Rows() {
		w.Steps = append(w.Steps, Step{
			Depth: row.Depth, Offset: row.Offset.Seconds(), Seconds: row.Duration.Seconds(), Who: row.Who, What: row.What,
			Times: row.Times, Error: row.Error,
		})
	}
	for i, entry := range trace.Logs {
		w.Lines[i] = lineOf(entry)
	}
	return w
}
