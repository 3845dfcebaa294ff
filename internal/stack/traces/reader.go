package traces

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/logs"
	"github.com/paws360/pawskind/internal/stack/logs/search"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// Reader finds the traces of an environment.
type Reader struct {
	Search search.Client
	Env    *v1alpha1.PawsEnvironment
	// Operator is the namespace of the operator, whose events explain delays.
	Operator string
}

// Trace is one request with everything that it has caused.
type Trace struct {
	ID string
	// Spans are in the order of a waterfall: each one follows its parent.
	Spans []Span
	// Logs are the messages of the request, and the events that can explain it.
	Logs []logs.Entry
}

const (
	// maxSpans limits the spans of one answer, and maxTraces the traces with the same X-Trace-ID.
	maxSpans  = 5000
	maxTraces = 20
	// slow is the duration from which on earlier events can explain a request.
	slow = time.Second
	// before is how much earlier a failure can begin that delays a request.
	before = 30 * time.Second
	// after is how much later the operator can notice a change, or the request's last message be written.
	after = 3 * time.Second
)

// Find returns the newest traces with an identifier, which is that of W3C Trace Context or the X-Trace-ID of a request.
// Several requests can have the same X-Trace-ID.
func (r Reader) Find(ctx context.Context, id string) ([]Trace, error) {
	found, err := r.spans(ctx, fmt.Sprintf("(trace:=%q or request:=%[1]q or %q:=%[1]q)", id, SentID))
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, s := range found {
		if !slices.Contains(ids, s.Trace) {
			ids = append(ids, s.Trace)
		}
	}
	ids = ids[max(0, len(ids)-maxTraces):]
	traces := make([]Trace, len(ids))
	for i, id := range ids {
		if traces[i], err = r.read(ctx, id); err != nil {
			return nil, err
		}
	}
	return traces, nil
}

// explaining selects those events of the operator that can explain a delay.
const explaining = `event:~"Elected|^Fault|.ReadyFalse"`

// Options select traces for a list.
type Options struct {
	// Since is the age of the oldest trace, and Tail the number of the newest ones.
	Since time.Duration
	Tail  int
	// Slower is the shortest wanted duration.
	Slower time.Duration
}

// List returns the newest traces by their first span, sorted by time.
func (r Reader) List(ctx context.Context, o Options) ([]Span, error) {
	filter := fmt.Sprintf("_time:%ds kind:in(%q,%q)", int(o.Since.Seconds()), Server, Consumer)
	if o.Slower > 0 {
		filter += fmt.Sprintf(" seconds:>=%g", o.Slower.Seconds())
	}
	found, err := r.spans(ctx, filter)
	if err != nil {
		return nil, unreachable(err)
	}
	return o.first(slices.DeleteFunc(found, r.isHealthCheck)), nil
}

// isHealthCheck reports whether a span is the answer to a health check. Apps that are not recorded pass on those that
// they get.
func (r Reader) isHealthCheck(s Span) bool {
	return slices.ContainsFunc(r.Env.Spec.Apps, func(a v1alpha1.AppSpec) bool {
		paths := []string{a.Health.Path, a.Health.ReadinessPath, a.Health.LivenessPath}
		return a.Name == s.Service && slices.Contains(paths, s.Attributes["url.path"])
	})
}

// first returns the first span of each trace that is wanted. The spans are sorted by time.
func (o Options) first(spans []Span) []Span {
	known := map[string]bool{}
	list := slices.DeleteFunc(spans, func(s Span) bool {
		later := known[s.Trace]
		known[s.Trace] = true
		return later || s.End().Sub(s.Start) < o.Slower
	})
	return list[max(0, len(list)-o.Tail):]
}

// read returns one trace.
func (r Reader) read(ctx context.Context, id string) (Trace, error) {
	spans, err := r.spans(ctx, fmt.Sprintf("trace:=%q", id))
	if err != nil || len(spans) == 0 {
		return Trace{}, err
	}
	t := Trace{ID: id, Spans: waterfall(spans)}
	if err := r.nameMembers(ctx, t.Spans); err != nil {
		return t, err
	}
	start, end := extent(t.Spans)
	names := []string{strconv.Quote(id)}
	failed := false
	for _, s := range t.Spans {
		if quoted := strconv.Quote(s.Request); s.Request != "" && !slices.Contains(names, quoted) {
			names = append(names, quoted)
		}
		failed = failed || s.Error != ""
	}
	events := start
	if failed || end.Sub(start) >= slow {
		events = start.Add(-before)
	}
	t.Logs, err = r.messages(ctx, fmt.Sprintf("%s {namespace=%q} trace:in(%s) or %s %s "+explaining,
		between(start, end.Add(after)), r.Env.Namespace, strings.Join(names, ","),
		between(events, end.Add(after)), r.events().LogsQL()))
	return t, err
}

// events are those of the operator about the environment.
func (r Reader) events() search.Events {
	return search.Events{Operator: r.Operator, Environment: r.Env.Namespace}
}

// nameMembers adds the database members that have answered.
func (r Reader) nameMembers(ctx context.Context, spans []Span) error {
	var systems []database
	uses := func(system string) bool {
		return slices.ContainsFunc(spans, func(s Span) bool { return systemOf(s) == system })
	}
	start, end := extent(spans)
	if uses("postgresql") {
		lines, err := r.messages(ctx, fmt.Sprintf(`%s {namespace=%q,service="postgres"} (%q or %q)`,
			between(start.Add(-before), end), r.Env.Namespace, patroni.LeaderMessage, patroni.PromotedMessage))
		if err != nil {
			return err
		}
		var changes []change
		for _, line := range lines {
			changes = append(changes, change{line.Time, line.Pod})
		}
		systems = append(systems, postgres(r.Env.Spec.Postgres.Aliases, changes))
	}
	if uses("redis") {
		elections, err := r.messages(ctx, r.events().LogsQL()+` event:="MasterElected"`)
		if err != nil {
			return err
		}
		systems = append(systems, redis(r.Env.Spec.Redis.Aliases, masters(elections, r.Env.Status.RedisMaster)))
	}
	for i := range spans {
		for _, d := range systems {
			if systemOf(spans[i]) == d.system {
				spans[i].Member, spans[i].Role = d.answer(spans[i])
			}
		}
	}
	return nil
}

// masters returns the Redis masters by the operator's events. Without events, the current one has always been it.
func masters(elections []logs.Entry, current string) []change {
	if len(elections) == 0 {
		return []change{{time.Time{}, current}}
	}
	var changes []change
	for _, e := range elections {
		member, _, _ := strings.Cut(e.Message, " ")
		changes = append(changes, change{e.Time, member})
	}
	return changes
}

// between returns the filter for a time.
func between(start, end time.Time) string {
	return fmt.Sprintf("_time:[%s, %s]", start.UTC().Format(time.RFC3339Nano), end.UTC().Format(time.RFC3339Nano))
}

// messages returns log messages, sorted by time.
func (r Reader) messages(ctx context.Context, query string) ([]logs.Entry, error) {
	return r.Search.Search(ctx, search.Filter{Query: query}, time.Time{}, 0)
}

// spans returns the newest spans of a filter, sorted by their start.
func (r Reader) spans(ctx context.Context, filter string) ([]Span, error) {
	var found []Span
	known := map[string]bool{} // an app sends spans again if an answer was lost
	err := r.Search.Rows(ctx, map[string]string{
		"query": fmt.Sprintf("{%s=%q} %s", namespaceField, r.Env.Namespace, filter), "limit": strconv.Itoa(maxSpans),
	}, func(row []byte) error {
		s, err := readRow(row)
		if !known[s.Trace+s.ID] {
			found = append(found, s)
		}
		known[s.Trace+s.ID] = true
		return err
	})
	slices.SortStableFunc(found, func(a, b Span) int { return a.Start.Compare(b.Start) })
	return found, err
}
