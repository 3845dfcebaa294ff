package traces

import (
	"context"
	"slices"
	"time"

	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/logs"
)

const (
	// arrival is how long spans and log messages can take until VictoriaLogs has them.
	arrival = 10 * time.Second
	// quiet is after how long an app without a message about the request counts as one that writes none.
	quiet = 5 * time.Second
	// poll is the pause between two searches.
	poll = time.Second
)

// Await returns the traces with an identifier. It waits for those of the last seconds until they are complete and
// nothing more arrives.
func (r Reader) Await(ctx context.Context, id string) ([]Trace, error) {
	var apps []string
	if r.Env.Spec.Tracing != nil {
		apps = r.Env.Spec.Tracing.Apps
	}
	deadline := r.Search.Now().Add(arrival)
	for before := 0; ; {
		found, err := r.Find(ctx, id)
		if err != nil {
			return nil, unreachable(err)
		}
		size, complete := 0, true
		var end time.Time
		for _, t := range found {
			size += len(t.Spans) + len(t.Logs)
			_, end = extent(t.Spans)
			complete = complete && isComplete(t.Spans, apps) && (r.Search.Now().Sub(end) > quiet || t.hasMessages())
		}
		now := r.Search.Now()
		switch {
		case size > 0 && (complete && size == before || now.Sub(end) > arrival || now.After(deadline)):
			return found, nil
		case now.After(deadline):
			return nil, problem.New(problem.TraceMissing, "no recorded request has the identifier %s", id)
		}
		before = size
		if sleep.For(ctx, poll) != nil {
			return nil, ctx.Err()
		}
	}
}

func unreachable(err error) error {
	return problem.New(problem.SearchFailed, "VictoriaLogs does not answer").Because(err)
}

// hasMessages reports whether there are log messages of all apps that have answered.
func (t Trace) hasMessages() bool {
	return !slices.ContainsFunc(t.Spans, func(s Span) bool {
		return s.Kind == Server && !slices.ContainsFunc(t.Logs, func(e logs.Entry) bool { return e.Service == s.Service })
	})
}

// isComplete reports whether no span is known to be missing: those that caused another one in the same app, and the
// answers of the apps that record their requests.
func isComplete(spans []Span, apps []string) bool {
	known, parents := map[string]bool{}, map[string]bool{}
	for _, s := range spans {
		known[s.ID], parents[s.Parent] = true, true
	}
	return !slices.ContainsFunc(spans, func(s Span) bool {
		hosts := hostsOf(s)
		return s.Kind != Server && s.Parent != "" && !known[s.Parent] ||
			s.Kind == Client && len(hosts) == 1 && slices.Contains(apps, hosts[0]) && !parents[s.ID]
	})
}
