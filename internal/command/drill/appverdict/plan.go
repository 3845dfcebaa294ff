// Package appverdict plans the faults of `drill app`, judges what an app did under them, and names the cause. It has
// no I/O besides writing the reports.
package appverdict

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/agent/faults/tap"
	"github.com/paws360/pawskind/internal/naming"
)

// Kind is how a failover looks to a client.
type Kind string

// Kinds of failovers. They are also faults of `pawskind chaos`.
const (
	Reset     Kind = "reset"
	Silence   Kind = "silence"
	ReadOnly  Kind = "read-only"
	MovedName Kind = "moved-name"
	LostReply Kind = "lost-reply"
	Lag       Kind = "lag"
)

// Kinds returns all kinds, in the order in which they are tried.
func Kinds() []Kind { return []Kind{Reset, LostReply, ReadOnly, MovedName, Silence, Lag} }

// Case is one fault.
type Case struct {
	Kind     Kind   `json:"kind"`
	Database string `json:"database"`
	// Outage is how long the database is away, how long its name leads to the demoted server, or how far replicas lag.
	Outage time.Duration `json:"-"`
	// Idle is set if the app gets no requests during the fault.
	Idle bool `json:"idle,omitempty"`
	// Write and Moment are set if the fault is aimed at a write.
	Write  string     `json:"write,omitempty"`
	Moment tap.Moment `json:"moment,omitempty"`
}

// Plan says which faults a drill injects.
type Plan struct {
	Databases []string
	// Outages has the kinds, with their outage.
	Outages map[Kind]time.Duration
	// Write limits the plan to the faults that are aimed at this write.
	Write string
	// Shortened is set if the outages are shorter than in production.
	Shortened bool
}

// providers has what clients see at a failover of each. The sources of the durations are in docs/drill-app.md.
var providers = map[string]Plan{
	"rds": {Databases: []string{naming.Postgres}, Outages: map[Kind]time.Duration{
		Silence: time.Minute, MovedName: 0, LostReply: 0,
	}},
	"aurora": {Databases: []string{naming.Postgres}, Outages: map[Kind]time.Duration{
		Reset: 30 * time.Second, ReadOnly: 5 * time.Second, MovedName: 0, Silence: 30 * time.Second, LostReply: 0,
		Lag: 100 * time.Millisecond,
	}},
	"cloudsql": {Databases: []string{naming.Postgres}, Outages: map[Kind]time.Duration{Reset: time.Minute, LostReply: 0}},
	"elasticache": {Databases: []string{naming.Redis}, Outages: map[Kind]time.Duration{
		Reset: 5 * time.Second, ReadOnly: 5 * time.Second, MovedName: 0, LostReply: 0,
	}},
	"patroni": {Databases: []string{naming.Postgres}, Outages: map[Kind]time.Duration{
		Reset: 30 * time.Second, Silence: 30 * time.Second, LostReply: 0, Lag: 2 * time.Second,
	}},
}

// Providers returns the values of --like.
func Providers() []string { return slices.Sorted(maps.Keys(providers)) }

// Choice is what the user has asked for. Empty fields mean all.
type Choice struct {
	Like, Database, Write string
	Kinds                 []string
}

// NewPlan returns the plan for a choice.
func NewPlan(c Choice) (Plan, error) {
	p, known := providers[c.Like]
	if c.Like == "" {
		p = Plan{Databases: []string{naming.Postgres, naming.Redis}, Shortened: true, Outages: map[Kind]time.Duration{
			Reset: 2 * time.Second, Silence: 2 * time.Second, ReadOnly: 3 * time.Second, MovedName: 0, LostReply: 0,
			Lag: 2 * time.Second,
		}}
	} else if !known {
		return p, fmt.Errorf("--like is one of %s, not %q", strings.Join(Providers(), ", "), c.Like)
	}
	if c.Database != "" {
		if !slices.Contains(p.Databases, c.Database) {
			return p, fmt.Errorf("--database is %s, not %q", strings.Join(p.Databases, " or "), c.Database)
		}
		p.Databases = []string{c.Database}
	}
	offered := p.Outages
	if p.Write = c.Write; len(c.Kinds) > 0 {
		p.Outages = map[Kind]time.Duration{}
	}
	for _, kind := range c.Kinds {
		outage, known := offered[Kind(kind)]
		if !known {
			names := strings.Trim(fmt.Sprint(slices.Sorted(maps.Keys(offered))), "[]")
			return p, fmt.Errorf("--kind is one of %s, not %q", strings.ReplaceAll(names, " ", ", "), kind)
		}
		p.Outages[Kind(kind)] = outage
	}
	return p, nil
}

// MaxAimed is the most writes of a database that faults are aimed at.
const MaxAimed = 20

// Cases returns the faults for a database that gets these distinct writes.
func (p Plan) Cases(database string, writes []string) (list []Case) {
	writes = writes[:min(len(writes), MaxAimed)]
	if p.Write != "" {
		writes = []string{p.Write}
	}
	for _, kind := range Kinds() {
		outage, chosen := p.Outages[kind]
		if !chosen || kind == Lag && database != naming.Postgres {
			continue
		}
		if kind == Reset && p.Write == "" {
			list = append(list, Case{Kind: kind, Database: database, Idle: true})
		}
		if kind != LostReply && p.Write == "" {
			list = append(list, Case{Kind: kind, Database: database, Outage: outage})
		}
		if moment := map[Kind]tap.Moment{Reset: tap.BeforeCommit, LostReply: tap.AfterCommit}[kind]; moment != "" {
			for _, write := range writes {
				list = append(list, Case{Kind: kind, Database: database, Write: write, Moment: moment})
			}
		}
	}
	return list
}

// Product returns the name of a database for users.
func Product(database string) string {
	return cmp.Or(map[string]string{naming.Postgres: "PostgreSQL", naming.Redis: "Redis"}[database], database)
}

// When describes the fault, and where production has it.
func (c Case) When() string {
	of := Product(c.Database)
	seen := func(postgres, redis string) string {
		return " (as " + map[string]string{naming.Postgres: postgres, naming.Redis: redis}[c.Database] + ")"
	}
	switch {
	case c.Moment == tap.BeforeCommit:
		return "the connection was reset before the commit of " + c.Write
	case c.Moment == tap.AfterCommit:
		return c.Write + " was committed, and its reply was lost"
	case c.Idle:
		return "idle connections to " + of + " were reset" + seen("by Patroni, Cloud SQL", "by Sentinel")
	case c.Kind == Reset:
		return "the connections to " + of + " were reset" + seen("by Patroni, Cloud SQL", "by Sentinel")
	case c.Kind == Silence:
		return "the old " + of + " server went silent" + seen("in RDS Multi-AZ", "when its node is lost")
	case c.Kind == ReadOnly:
		return "connections stayed on a demoted " + of + " server" + seen("in Aurora", "in ElastiCache")
	case c.Kind == MovedName:
		return "the name of " + of + " got another address" + seen("in RDS, Aurora", "in ElastiCache")
	}
	return fmt.Sprintf("the replicas lagged by up to %s", c.Outage)
}

// Title is a short name of the case.
func (c Case) Title() string {
	title := Product(c.Database) + " " + string(c.Kind)
	switch {
	case c.Idle:
		return title + " while idle"
	case c.Write != "":
		return title + " at " + c.Write
	}
	return title
}

// Flags returns the flags that choose this case.
func (c Case) Flags() []string {
	flags := []string{"--kind", string(c.Kind), "--database", c.Database}
	if c.Write != "" {
		flags = append(flags, "--write", c.Write)
	}
	return flags
}
