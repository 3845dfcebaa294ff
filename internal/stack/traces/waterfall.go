package traces

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// waterfall returns the spans in the order in which they are shown: each one follows its parent, and those of the same
// parent are sorted by their start.
func waterfall(spans []Span) []Span {
	children, known := map[string][]Span{}, map[string]bool{}
	for _, s := range spans {
		known[s.ID] = true
	}
	for _, s := range spans {
		parent := s.Parent
		if !known[parent] || parent == s.ID {
			parent = "" // the caller records nothing, or its span was lost
		}
		children[parent] = append(children[parent], s)
	}
	sorted := make([]Span, 0, len(spans))
	var add func(parent string)
	add = func(parent string) {
		list := children[parent]
		delete(children, parent) // two spans with the same ID must not repeat what follows
		slices.SortStableFunc(list, func(a, b Span) int { return a.Start.Compare(b.Start) })
		for _, s := range list {
			sorted = append(sorted, s)
			add(s.ID)
		}
	}
	add("")
	return sorted
}

// extent returns when the first span started and the last one ended.
func extent(spans []Span) (start, end time.Time) {
	for i, s := range spans {
		if i == 0 || s.Start.Before(start) {
			start = s.Start
		}
		if s.End().After(end) {
			end = s.End()
		}
	}
	return start, end
}

// Extent returns when the first span of the trace started and the last one ended.
func (t Trace) Extent() (start, end time.Time) { return extent(t.Spans) }

// Row is a line of a waterfall.
type Row struct {
	// Depth is the number of spans above that caused this one.
	Depth int
	// Offset is the time since the start of the trace.
	Offset, Duration time.Duration
	// Who did it: a service, or a database member with its role. What is the operation.
	Who, What string
	// Times counts the same operation in a row, such as a query for each element of a list.
	Times int
	Error string
}

// Rows returns the lines of the trace's waterfall.
func (t Trace) Rows() []Row {
	start, _ := extent(t.Spans)
	depth, parents := map[string]int{}, map[string]bool{}
	for _, s := range t.Spans {
		parents[s.Parent] = true
	}
	var rows []Row
	last := Span{}
	for _, s := range t.Spans {
		level := 0
		if above, found := depth[s.Parent]; found {
			level = above + 1
		}
		depth[s.ID] = level
		row := Row{
			Depth: level, Offset: s.Start.Sub(start), Duration: s.End().Sub(s.Start), Who: s.who(), What: s.What(), Times: 1,
			Error: logs.Plain(s.Error),
		}
		if n := len(rows) - 1; n >= 0 && last.Parent == s.Parent && !parents[last.ID] && !parents[s.ID] &&
			rows[n].Who == row.Who && rows[n].What == row.What && rows[n].Error == row.Error {
			rows[n].Times++
			rows[n].Duration = row.Offset + row.Duration - rows[n].Offset
		} else {
			rows = append(rows, row)
		}
		last = s
	}
	return rows
}

// who returns who did the work of a span, as far as it is known.
func (s Span) who() string {
	name := cmp.Or(s.Member, systemOf(s), s.Service)
	if s.Role != "" {
		name += " (" + s.Role + ")"
	}
	return name
}

// maxWhat limits the characters of an operation.
const maxWhat = 100

// What returns the operation of a span in a few words.
func (s Span) What() string {
	a := s.Attributes
	method := cmp.Or(a["http.request.method"], a["http.method"])
	text := s.Name
	switch {
	case systemOf(s) != "":
		text = cmp.Or(a["db.query.summary"], a["db.query.text"], s.Name)
		if text == a["db.namespace"] { // JDBC's check of a connection has no text
			text = "connection check"
		}
	case method != "" && s.Kind == Server:
		text = method + " " + cmp.Or(a["url.path"], a["http.route"])
		if a["url.query"] != "" {
			text += "?" + a["url.query"]
		}
		if status := a["http.response.status_code"]; status != "" {
			text += " answered " + status
		}
	case method != "" && s.Kind == Client:
		text = fmt.Sprintf("%s %s", method, cmp.Or(a["url.full"], a["server.address"]))
	}
	text = logs.Plain(strings.Join(strings.Fields(text), " "))
	if runes := []rune(text); len(runes) > maxWhat {
		text = string(runes[:maxWhat-1]) + "…"
	}
	return text
}
