package search

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// Client searches the engine.
type Client struct {
	// Get requests a path of the engine with parameters.
	Get func(ctx context.Context, path string, parameters map[string]string) (io.ReadCloser, error)
	Now func() time.Time
}

// windows are the ages up to which records are searched, one after the other, until there are enough.
var windows = []time.Duration{15 * time.Minute, 2 * time.Hour, 16 * time.Hour, 30 * 24 * time.Hour}

// fewRecords is up to how many records of a window are sorted here. The engine finds the newest ones of more records
// faster, but needs several passes for that.
const fewRecords = 2000

// Search returns the newest records of a filter since a time, sorted by time. limit is their maximum number; 0 means
// all.
func (c Client) Search(ctx context.Context, f Filter, since time.Time, limit int) ([]logs.Entry, error) {
	if limit == 0 || f.Query != "" { // a query can end with pipes, which need all records
		found, _, err := c.query(ctx, f, "", since, time.Time{}, limit)
		return found, err
	}
	return c.Newest(ctx, f, Period{Start: since}, limit)
}

// newest returns the newest records of a window.
func (c Client) newest(ctx context.Context, f Filter, start, end time.Time, limit int) ([]logs.Entry, error) {
	found, rows, err := c.query(ctx, f, fmt.Sprintf(" | limit %d", fewRecords), start, end, 0)
	if err != nil || rows < fewRecords {
		return found[max(0, len(found)-limit):], err
	}
	found, err = enough(limit, func(rows int) ([]logs.Entry, int, error) { return c.query(ctx, f, "", start, end, rows) })
	return found[max(0, len(found)-limit):], err
}

// enough asks for more and more rows, until they are all there are, or at least limit records without the duplicates.
func enough(limit int, ask func(rows int) ([]logs.Entry, int, error)) ([]logs.Entry, error) {
	for wanted := limit; ; wanted *= 2 {
		if found, rows, err := ask(wanted); err != nil || len(found) >= limit || rows < wanted {
			return found, err
		}
	}
}

// query returns the records between two times, sorted by time, and the number of rows, which can have duplicates. Zero
// values do not limit them. pipe is added to the query.
func (c Client) query(
	ctx context.Context, f Filter, pipe string, start, end time.Time, limit int,
) (found []logs.Entry, rows int, err error) {
	parameters := map[string]string{"query": cmp.Or(f.Query, "*") + pipe, "extra_filters": f.LogsQL()}
	if !start.IsZero() {
		parameters["start"] = start.UTC().Format(time.RFC3339Nano)
	}
	if !end.IsZero() { // the engine includes the end
		parameters["end"] = end.Add(-time.Nanosecond).UTC().Format(time.RFC3339Nano)
	}
	if limit > 0 {
		parameters["limit"] = strconv.Itoa(limit)
	}
	err = c.Rows(ctx, parameters, func(row []byte) error {
		entry, err := decode(row)
		found = append(found, entry)
		return err
	})
	if err != nil {
		return nil, 0, err
	}
	slices.SortStableFunc(found, func(a, b logs.Entry) int { return a.Time.Compare(b.Time) })
	return once(found), len(found), nil
}

// Rows passes on each row that a query finds, as a JSON object.
func (c Client) Rows(ctx context.Context, parameters map[string]string, take func(row []byte) error) error {
	body, err := c.Get(ctx, "select/logsql/query", parameters)
	if err != nil {
		return err
	}
	defer func() { _ = body.Close() }()
	reader := bufio.NewReaderSize(body, 64<<10)
	for {
		row, err := reader.ReadBytes('\n')
		if len(row) > 1 {
			if err := take(row); err != nil {
				return err
			}
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("read the records: %w", err)
		}
	}
}

// once removes the duplicates from records that are sorted by time. The collector may have sent a record twice.
func once(found []logs.Entry) []logs.Entry {
	var at time.Time
	seen := map[[2]string]bool{} // the records of that time
	return slices.DeleteFunc(found, func(e logs.Entry) bool {
		if !e.Time.Equal(at) {
			at = e.Time
			clear(seen)
		}
		key := [2]string{e.Pod, e.Message}
		again := seen[key] && !at.IsZero()
		seen[key] = true
		return again
	})
}

// decode reads a row of the engine.
func decode(row []byte) (logs.Entry, error) {
	var fields map[string]string
	if err := json.Unmarshal(row, &fields); err != nil {
		return logs.Entry{}, fmt.Errorf("read a record: %w", err)
	}
	if _, isRecord := fields["_time"]; !isRecord { // a pipe such as stats has made it
		var parts []string
		for _, key := range slices.Sorted(maps.Keys(fields)) {
			parts = append(parts, key+"="+fields[key])
		}
		return logs.Entry{Record: logs.Record{Message: strings.Join(parts, " ")}}, nil
	}
	take := func(key string) string {
		value := fields[key]
		delete(fields, key)
		return value
	}
	entry := logs.Entry{
		Namespace: take("namespace"), Service: take("service"), Pod: take("pod"), Container: take("container"),
		Role: take("role"),
	}
	entry.Time, _ = time.Parse(time.RFC3339Nano, take("_time"))
	entry.Message, entry.Level = strings.TrimRight(take("_msg"), " "), logs.Level(take("level"))
	entry.Trace, entry.Logger, entry.Event = take("trace"), take("logger"), take("event")
	delete(fields, "_stream")
	delete(fields, "_stream_id")
	for key, value := range fields {
		entry.Attributes = append(entry.Attributes, logs.Attribute{Key: key, Value: value})
	}
	slices.SortFunc(entry.Attributes, func(a, b logs.Attribute) int { return strings.Compare(a.Key, b.Key) })
	return entry, nil
}
