package metrics

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"time"
)

// Get requests a path of the engine.
type Get func(ctx context.Context, path string, parameters map[string]string) (io.ReadCloser, error)

// Line is a line of a chart. Its values are in equal steps; one without a value is null.
type Line struct {
	Name   string     `json:"name"`
	Values []*float64 `json:"values"`
}

// Period is the time that charts show, with the distance of their values.
type Period struct {
	Start, End time.Time
	Step       time.Duration
}

// series is a result of the engine.
type series struct {
	Metric map[string]string `json:"metric"`
	Values [][2]any          `json:"values"`
}

func query(ctx context.Context, get Get, path string, parameters map[string]string) ([]series, error) {
	body, err := get(ctx, path, parameters)
	if err != nil {
		return nil, err
	}
	defer func() { _ = body.Close() }()
	var answer struct {
		Data struct {
			Result []series `json:"result"`
		} `json:"data"`
	}
	err = json.NewDecoder(body).Decode(&answer)
	return answer.Data.Result, err
}

// Read returns the lines of a chart.
func Read(ctx context.Context, get Get, chart Chart, p Period) ([]Line, error) {
	found, err := query(ctx, get, "api/v1/query_range", map[string]string{
		"query": chart.Query, "start": strconv.FormatInt(p.Start.Unix(), 10), "end": strconv.FormatInt(p.End.Unix(), 10),
		"step": strconv.Itoa(int(p.Step.Seconds())),
	})
	if err != nil {
		return nil, fmt.Errorf("read the chart %q: %w", chart.Title, err)
	}
	lines := make([]Line, len(found))
	for i, result := range found {
		lines[i] = Line{result.Metric[chart.Label], make([]*float64, int(p.End.Sub(p.Start)/p.Step)+1)}
		for _, value := range result.Values {
			at, _ := value[0].(float64)
			text, _ := value[1].(string)
			number, err := strconv.ParseFloat(text, 64)
			index := int(math.Round((at - float64(p.Start.Unix())) / p.Step.Seconds()))
			if err == nil && !math.IsNaN(number) && !math.IsInf(number, 0) && index >= 0 && index < len(lines[i].Values) {
				lines[i].Values[index] = &number
			}
		}
	}
	return lines, nil
}

// Unread returns the members and apps whose metrics could not be read the last time.
func Unread(ctx context.Context, get Get) ([]string, error) {
	found, err := query(ctx, get, "api/v1/query", map[string]string{
		"query": `min({__name__=~"up|pg_up|redis_up"}) by (member, app) == 0`,
	})
	names := []string{}
	for _, source := range found {
		names = append(names, cmp.Or(source.Metric["member"], source.Metric["app"]))
	}
	slices.Sort(names)
	return names, err
}
