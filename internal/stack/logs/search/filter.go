// Package search finds records in VictoriaLogs.
package search

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/logs"
)

// Source selects the containers of a namespace.
type Source struct {
	Namespace string
	// Names are components, apps or pods. Empty means all.
	Names []string
}

func (s Source) logsQL() string {
	stream := fmt.Sprintf("{namespace=%q}", s.Namespace)
	if len(s.Names) == 0 {
		return stream
	}
	var names []string
	for _, name := range s.Names {
		names = append(names, strconv.Quote(component(name)))
	}
	list := strings.Join(names, ",")
	return fmt.Sprintf("%s (service:in(%s) or pod:in(%s))", stream, list, list)
}

// Filter selects records. Empty fields select everything.
type Filter struct {
	// Sources are the wanted containers.
	Sources []Source
	// Text is a phrase in whole words. A * stands for any characters.
	Text string
	// Level is the lowest wanted level.
	Level logs.Level
	Trace string
	// Events mark places among the other records.
	Events Events
	// Query is an expression in LogsQL, the query language of VictoriaLogs.
	Query string
}

// LogsQL returns the filter without Query as an expression of the engine.
func (f Filter) LogsQL() string {
	var parts []string
	var sources []string
	for _, source := range f.Sources {
		sources = append(sources, source.logsQL())
	}
	if f.Events != (Events{}) {
		sources = append(sources, f.Events.LogsQL()+" event:*")
	}
	if len(sources) > 0 {
		parts = append(parts, "("+strings.Join(sources, " or ")+")")
	}
	if f.Level != "" {
		var names []string
		for _, level := range f.Level.AtLeast() {
			names = append(names, string(level))
		}
		parts = append(parts, "level:in("+strings.Join(names, ",")+")")
	}
	if f.Trace != "" {
		parts = append(parts, "trace:="+strconv.Quote(f.Trace))
	}
	switch {
	case strings.Contains(f.Text, "*"):
		parts = append(parts, "~"+strconv.Quote(pattern(f.Text)))
	case f.Text != "":
		parts = append(parts, strconv.Quote(f.Text))
	}
	if len(parts) == 0 {
		return "*"
	}
	return strings.Join(parts, " ")
}

// component returns the name of a component by which records name it.
func component(service string) string {
	if service == naming.ServicePatroni {
		return naming.Postgres
	}
	return service
}

// pattern converts text with * to a regular expression.
func pattern(text string) string {
	parts := strings.Split(strings.Trim(text, "*"), "*")
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return strings.Join(parts, ".*")
}

// Matcher returns a function that selects the same records as the engine, except for Sources and Query.
func (f Filter) Matcher() func(logs.Entry) bool {
	text, levels := regexp.MustCompile(phrase(f.Text)), f.Level.AtLeast()
	return func(e logs.Entry) bool {
		return f.Events.match(e) &&
			(f.Level == "" || slices.Contains(levels, e.Level)) &&
			(f.Trace == "" || e.Trace == f.Trace) && text.MatchString(e.Message)
	}
}

// phrase returns a regular expression for a phrase in whole words, or for text with *.
func phrase(text string) string {
	if strings.Contains(text, "*") {
		return pattern(text)
	}
	expression := regexp.QuoteMeta(text)
	if wordAtStart.MatchString(text) {
		expression = `\b` + expression
	}
	if wordAtEnd.MatchString(text) {
		expression += `\b`
	}
	return expression
}

var (
	wordAtStart = regexp.MustCompile(`^\w`)
	wordAtEnd   = regexp.MustCompile(`\w$`)
)
