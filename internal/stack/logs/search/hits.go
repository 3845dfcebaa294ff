package search

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// Counts are the numbers of records of a level by the time at which a step of a histogram begins.
type Counts map[logs.Level]map[time.Time]int

// Count counts the records of a period in steps of time. The steps begin at multiples of their length.
func (c Client) Count(ctx context.Context, f Filter, p Period, step time.Duration) (Counts, error) {
	body, err := c.Get(ctx, "select/logsql/hits", map[string]string{
		"query": cmp.Or(f.Query, "*"), "extra_filters": f.LogsQL(), "field": "level", "step": step.String(),
		"start": p.Start.UTC().Format(time.RFC3339Nano), "end": p.End.UTC().Format(time.RFC3339Nano),
	})
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()
	var answer struct {
		Hits []struct {
			Fields     map[string]string `json:"fields"`
			Timestamps []time.Time       `json:"timestamps"`
			Values     []int             `json:"values"`
		} `json:"hits"`
	}
	if err := json.NewDecoder(body).Decode(&answer); err != nil {
		return nil, fmt.Errorf("read the numbers of records: %w", err)
	}
	counts := Counts{}
	for _, hits := range answer.Hits {
		level := logs.Level(hits.Fields["level"])
		if counts[level] == nil {
			counts[level] = map[time.Time]int{}
		}
		for i, at := range hits.Timestamps {
			if i < len(hits.Values) {
				counts[level][at.UTC()] += hits.Values[i]
			}
		}
	}
	return counts, nil
}
