// Package marks finds the marks of requests in PostgreSQL and Redis, and learns where they land without a fault.
package marks

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/naming"
)

// Place is a table, or the keys with one pattern.
type Place struct {
	// Database is postgres or redis, and Space the name or number of a database in it.
	Database, Space string
	// Name is such as orders, billing.items or order:*.
	Name string
	// Job is set for the record of a job that has ended.
	Job JobEnd
	// Unlogged is set for such a table, and Expires for a key with a TTL and for an unlogged table of a cache.
	Unlogged, Expires bool
}

// JobEnd says how a job has ended.
type JobEnd string

// Ends of a job.
const (
	Finished JobEnd = "finished"
	Failed   JobEnd = "failed"
)

func (p Place) String() string {
	if p.Database == naming.Postgres {
		return "table " + p.Name
	}
	return "key " + p.Name
}

// Base returns the name without its schema.
func (p Place) Base() string {
	if p.Database != naming.Postgres {
		return p.Name
	}
	return strings.ReplaceAll(p.Name[strings.LastIndex(p.Name, ".")+1:], `"`, "")
}

// WrittenBy reports whether a write, such as "INSERT orders", names the place.
func (p Place) WrittenBy(database, write string) bool {
	_, target, _ := strings.Cut(write, " ")
	return database == p.Database && Place{Database: database, Name: target}.Base() == p.Base()
}

// NamedIn reports whether a statement has the name of the place as a word.
func (p Place) NamedIn(statement string) bool {
	words := strings.Fields(statement)
	if p.Database == naming.Postgres {
		words = strings.FieldsFunc(statement, func(r rune) bool { return strings.ContainsRune(" \t\n\"(),.;", r) })
	}
	return slices.Contains(words, p.Base())
}

var (
	queueName = regexp.MustCompile(`(?i)job|queue|task|outbox|celery|kombu|unacked|sidekiq|pgboss|processing|pending|` +
		`(^| )(bull|rq|arq|asynq|dramatiq|stat):|(^| )(retry|schedule|dead)$`)
	logName = regexp.MustCompile(`(?i)(^|[ ._:"-])((audit|change|access)?logs?|events?|audits?|attempts?|history|` +
		`journal|traces?|activity|activities)($|[._:"-])`)
	failedName = regexp.MustCompile(`(?i)(^|[._:-])(dead|failed|dlq)($|[._:-])`)
)

// IsQueue reports whether the name of a place or a write is that of a queue, or of its bookkeeping.
func IsQueue(name string) bool { return queueName.MatchString(name) }

// IsLog reports whether it is that of a log, which can have an entry for each attempt.
func IsLog(name string) bool { return logName.MatchString(name) }

// HasFailedJobs reports whether a queue keeps the jobs there that it has given up.
func (p Place) HasFailedJobs() bool { return p.Job == Failed || failedName.MatchString(p.Name) }

// Places counts the rows or elements with one mark.
type Places map[Place]int

// Union returns the places that any of the counts has, in a fixed order.
func Union(list ...Places) []Place {
	all := Places{}
	for _, places := range list {
		maps.Copy(all, places)
	}
	return slices.SortedFunc(maps.Keys(all), func(a, b Place) int {
		return cmp.Or(strings.Compare(a.Database, b.Database), strings.Compare(a.Name, b.Name),
			strings.Compare(a.Space, b.Space), strings.Compare(string(a.Job), string(b.Job)))
	})
}

// Found has the places of each mark.
type Found map[string]Places

func (f Found) add(mark string, place Place) {
	if f[mark] == nil {
		f[mark] = Places{}
	}
	f[mark][place]++
}
