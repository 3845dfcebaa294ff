package dashboardtest

import (
	"encoding/json"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// Row is a record of VictoriaLogs, as it answers it.
type Row map[string]string

// At returns when the record was written.
func (r Row) At() time.Time {
	at, err := time.Parse(time.RFC3339Nano, r["_time"])
	if err != nil {
		panic(err)
	}
	return at
}

var (
	namespaces = regexp.MustCompile(`\{namespace="([^"]+)"\}( "[^ ]+ event:\*)?`)
	levels     = regexp.MustCompile(`level:in\(([^)]+)\)`)
	names      = regexp.MustCompile(`service:in\(([^)]+)\)`)
	phrase     = regexp.MustCompile(`(?:^|[) ])"([^"]+)"$`)
	limit      = regexp.MustCompile(`limit (\d+)`)
	spans      = regexp.MustCompile(`^\{spans="([^"]+)"\}`)
	kinds      = regexp.MustCompile(`kind:in\(([^)]+)\)`)
	requests   = regexp.MustCompile(`trace:="([^"]+)"`)
)

// selects evaluates the forms of filters that pawskind writes.
func selects(row Row, filter, query string) bool {
	if match := spans.FindStringSubmatch(query); match != nil {
		return row["spans"] == match[1] && selectsSpan(row, query)
	}
	found := false
	for _, match := range namespaces.FindAllStringSubmatch(filter, -1) {
		found = found || row["namespace"] == match[1] && (match[2] == "" || row["event"] != "")
	}
	if match := levels.FindStringSubmatch(filter); match != nil {
		found = found && row["level"] != "" && slices.Contains(strings.Split(match[1], ","), row["level"])
	}
	if match := names.FindStringSubmatch(filter); match != nil {
		found = found && (strings.Contains(match[1], strconv.Quote(row["service"])) ||
			strings.Contains(match[1], strconv.Quote(row["pod"])))
	}
	if match := phrase.FindStringSubmatch(filter); match != nil {
		found = found && strings.Contains(row["_msg"], match[1])
	}
	for _, field := range []string{"event", logs.MemberKey} {
		if strings.HasPrefix(query, field+":*") || strings.HasPrefix(query, strconv.Quote(field)+":*") {
			found = found && row[field] != ""
		}
	}
	return found
}

// selectsSpan evaluates the forms of filters for the records of requests.
func selectsSpan(row Row, query string) bool {
	if match := kinds.FindStringSubmatch(query); match != nil {
		return strings.Contains(match[1], strconv.Quote(row["kind"]))
	}
	match := requests.FindStringSubmatch(query)
	return match != nil && (row["trace"] == match[1] || row["request"] == match[1])
}

// selected returns the rows of a request, sorted by time.
func (c *Cluster) selected(request *http.Request) []Row {
	c.mu.Lock()
	defer c.mu.Unlock()
	query := request.URL.Query()
	bound := func(name string) (time.Time, bool) {
		at, err := time.Parse(time.RFC3339Nano, query.Get(name))
		return at, err == nil
	}
	start, hasStart := bound("start")
	end, hasEnd := bound("end")
	var found []Row
	for _, row := range c.rows {
		at := row.At()
		if (!hasStart || !at.Before(start)) && (!hasEnd || !at.After(end)) &&
			selects(row, query.Get("extra_filters"), query.Get("query")) {
			found = append(found, row)
		}
	}
	return found
}

func (c *Cluster) query(w http.ResponseWriter, request *http.Request) {
	found := c.selected(request)
	query := request.URL.Query()
	pipe := query.Get("query")
	if strings.Contains(pipe, "partition by") {
		last := map[string]Row{}
		for _, row := range found {
			last[row[logs.MemberKey]] = row
		}
		found = found[:0:0]
		for _, row := range last {
			found = append(found, row)
		}
	} else if match := limit.FindStringSubmatch(pipe); match != nil { // the oldest ones
		most, _ := strconv.Atoi(match[1])
		found = found[:min(most, len(found))]
	}
	if most, err := strconv.Atoi(query.Get("limit")); err == nil { // the newest ones
		found = found[max(0, len(found)-most):]
	}
	encoder := json.NewEncoder(w)
	for _, row := range found {
		_ = encoder.Encode(row)
	}
}

type hits struct {
	Fields     map[string]string `json:"fields"`
	Timestamps []time.Time       `json:"timestamps"`
	Values     []int             `json:"values"`
}

func (c *Cluster) hits(w http.ResponseWriter, request *http.Request) {
	step, err := time.ParseDuration(request.URL.Query().Get("step"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	list := []hits{}
	for _, row := range c.selected(request) {
		list = append(list, hits{
			map[string]string{"level": row["level"]}, []time.Time{row.At().Truncate(step)}, []int{1},
		})
	}
	write(w, map[string]any{"hits": list})
}
