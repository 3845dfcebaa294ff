package reader

import (
	"context"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/logs"
	"github.com/paws360/pawskind/internal/stack/logs/search"
)

// searchDelay is how long a line may take until VictoriaLogs has it. Newer lines are read from Kubernetes.
const searchDelay = 15 * time.Second

// Past returns the messages up to now, sorted by time. If VictoriaLogs does not answer, it returns those that
// Kubernetes still has, and notes it.
func (r *Reader) Past(ctx context.Context, note func(string, ...any)) ([]logs.Entry, error) {
	if r.Tail == 0 {
		return nil, nil
	}
	now := time.Now()
	var since time.Time
	if r.Since > 0 {
		since = now.Add(-r.Since)
	}
	found, err := search.Client{Get: r.client.SearchLogs, Now: time.Now}.Search(ctx, r.filter, since, max(r.Tail, 0))
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if r.Query != "" {
		return found, searchProblem(err)
	}
	pods, selectErr := r.pods(ctx)
	if selectErr != nil && len(found) == 0 { // an existing pod, or one that VictoriaLogs remembers
		return nil, selectErr
	}
	if err != nil {
		note("VictoriaLogs does not answer, so these are the lines that Kubernetes still has: %v", err)
	} else if recent := now.Add(-searchDelay); since.Before(recent) {
		since = recent
	}
	plain, err := r.plain(ctx, pods, since)
	if err != nil {
		return nil, err
	}
	return lastOf(merge(found, plain), r.Tail), nil
}

func searchProblem(err error) error {
	if err == nil {
		return nil
	}
	return problem.New(problem.SearchFailed, "VictoriaLogs cannot answer the query").Because(err)
}

// merge adds the messages of more that are not in found, and sorts all by time.
func merge(found, more []logs.Entry) []logs.Entry {
	type key struct {
		time      int64
		pod, text string
	}
	keyOf := func(e logs.Entry) key {
		text, _, _ := strings.Cut(e.Message, "\n") // VictoriaLogs may have only the first lines yet
		return key{e.Time.UnixNano(), e.Pod, text}
	}
	known := map[key]bool{}
	for _, entry := range found {
		known[keyOf(entry)] = true
	}
	for _, entry := range more {
		if !known[keyOf(entry)] {
			found = append(found, entry)
		}
	}
	slices.SortStableFunc(found, func(a, b logs.Entry) int { return a.Time.Compare(b.Time) })
	return found
}

func lastOf(entries []logs.Entry, count int) []logs.Entry {
	if count < 0 || len(entries) <= count {
		return entries
	}
	return entries[len(entries)-count:]
}

// plain returns the messages that Kubernetes has of these pods since a time.
func (r *Reader) plain(ctx context.Context, pods []corev1.Pod, since time.Time) ([]logs.Entry, error) {
	options := &corev1.PodLogOptions{Timestamps: true}
	if !since.IsZero() {
		options.SinceTime = &metav1.Time{Time: since}
	}
	if r.Tail >= 0 && r.Text+r.Level+r.Trace == "" {
		lines := int64(r.Tail)
		options.TailLines = &lines
	}
	collected := make([][]logs.Entry, len(pods))
	var group errgroup.Group
	group.SetLimit(8)
	for i := range pods {
		group.Go(func() error {
			var lines []logs.Line
			err := readLines(ctx, r.client, &pods[i], options, func(l logs.Line) { lines = append(lines, l) })
			records, _ := logs.Messages(lines)
			for _, record := range records {
				if entry := logEntry(&pods[i], record); !record.Time.Before(since) && r.match(entry) {
					collected[i] = append(collected[i], entry)
				}
			}
			return err
		})
	}
	err := group.Wait()
	return slices.Concat(collected...), err
}
