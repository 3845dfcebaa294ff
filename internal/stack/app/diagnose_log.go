package app

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/logs"
)

// subject is an app with the facts about one of its pods.
type subject struct {
	app v1alpha1.AppSpec
	Symptoms
}

// logRule recognizes a cause in the log.
type logRule struct {
	// patterns are messages of runtimes, drivers and databases, not of an app. Their named groups are the facts for
	// explain.
	patterns []pattern
	explain  func(s subject, facts map[string]string) advice
}

// advice is what a rule makes of a message. It is empty if the message is no problem.
type advice struct {
	cause, remedy string
	// passes is set for errors that end without a change, such as a refused connection during a failover.
	passes bool
	// topic and subject are those of the finding.
	topic   Topic
	subject string
}

// logRules are in the order in which their causes are reported. A message counts for the first rule that matches.
var logRules = slices.Concat(fileRules, settingRules, tableRules, loginRules, connectionRules)

// harmless are messages that look like a problem, but are not.
var harmless = patterns(
	`info: can not modify`, // nginx continues without the change
	`Error executing DDL "(?:drop |alter table [^"]* drop )`, // Hibernate drops tables before it creates them
	`\[Note\] Access denied`,                                 // MySQL, about its clients
)

var (
	// postgresServer matches what only a PostgreSQL server logs: at its start, and every five minutes if it has work.
	postgresServer = regexp.MustCompile(`^(?:database system (?:is|was) |checkpoint (?:starting|complete))`)
	// aboutClients matches its messages about requests that it refused.
	aboutClients = regexp.MustCompile(`^(?:role|database|relation|column|password authentication|no pg_hba\.conf)\b`)
)

// readLog finds the causes that the log shows.
func (s subject) readLog() []Finding {
	type entry struct {
		Finding
		rule   int
		passes bool
	}
	var entries []entry
	hide := mask.New()
	s.Migration = cmp.Or(s.Migration, frameworkCommand(s.Log))
	isPostgres := slices.ContainsFunc(s.Log, func(r logs.Record) bool { return postgresServer.MatchString(r.Message) })
	for _, record := range s.Log {
		if s.Ready && (record.Level == logs.Debug || record.Level == logs.Info) ||
			isPostgres && aboutClients.MatchString(record.Message) {
			continue
		}
		a, rule, evidence := s.explain(hide.Text(record.Message))
		if a.cause == "" {
			continue
		}
		i := slices.IndexFunc(entries, func(e entry) bool { return e.Cause == a.cause })
		if i < 0 {
			i = len(entries)
			entries = append(entries, entry{rule: rule, Finding: Finding{App: s.app.Name, Cause: a.cause}})
		}
		e := &entries[i]
		e.Remedy, e.Evidence, e.passes = a.remedy, evidence, a.passes
		e.Topic, e.Subject = a.topic, a.subject
		e.Count++
		e.Last = record.Time
	}
	slices.SortStableFunc(entries, func(a, b entry) int { return cmp.Compare(a.rule, b.rule) })
	var found []Finding
	for _, e := range entries {
		if database, _, _ := strings.Cut(e.Cause, " "); e.passes && slices.Contains(s.Healthy, database) {
			if s.Ready && s.Now.Sub(e.Last) > present {
				continue
			}
			e.Cause = "it has not reached " + database + ", which is healthy now"
			e.Remedy = "pawskind restart " + s.app.Name + ". To find the setting to change: pawskind drill app"
		}
		if !e.passes || !s.isOver(e.Last) {
			found = append(found, e.Finding)
		}
	}
	return found
}

// explain returns the advice of the first rule that matches a message, and the line that it matched.
func (s subject) explain(message string) (a advice, rule int, evidence string) {
	lower := strings.ToLower(message)
	for _, p := range harmless {
		if p.find(message, lower) != nil {
			return advice{}, 0, ""
		}
	}
	for i, r := range logRules {
		for _, p := range r.patterns {
			match := p.find(message, lower)
			if match == nil {
				continue
			}
			facts := map[string]string{}
			for group, name := range p.SubexpNames() {
				if name != "" && match[2*group] >= 0 {
					facts[name] = health.Excerpt(message[match[2*group]:match[2*group+1]], health.MaxForeign)
				}
			}
			return r.explain(s, facts), i, excerpt(message, match[0])
		}
	}
	return advice{}, 0, ""
}

const (
	// recent is the age up to which an error counts that ends without a change.
	recent = 30 * time.Second
	// present is that age if the database is known to be healthy.
	present = 5 * time.Second
	// sameMoment is the time in which an app reports the same error, for example as the status of a request.
	sameMoment = time.Second
)

// isOver reports whether an error that ends without a change has ended: the last one is not recent, and the app has
// logged something else since. An app that is not ready has not recovered, unless it answers its health check
// without that error.
func (s subject) isOver(last time.Time) bool {
	if s.Answers() && s.Now.Sub(last) > recent {
		return true
	}
	return s.Ready && s.Now.Sub(last) > recent && len(s.Log) > 0 &&
		s.Log[len(s.Log)-1].Time.Sub(last) > sameMoment
}

// excerpt returns the line at a position of a message. If it is long, it begins near the position.
func excerpt(message string, at int) string {
	start := strings.LastIndex(message[:at], "\n") + 1
	line, _, _ := strings.Cut(message[start:], "\n")
	const lead = 60
	if at-start > lead {
		line = "…" + line[at-start:]
	}
	return health.Excerpt(strings.TrimSpace(line), health.MaxForeign)
}

// setting returns where to change a variable that contains the text: a line of the Compose file, or else the key in
// pawskind.yaml.
func (s subject) setting(text string) string {
	return s.place("environment", text, "env of "+s.app.Name+" in pawskind.yaml")
}

func (s subject) place(key, text, otherwise string) string {
	if s.Place == nil {
		return otherwise
	}
	return cmp.Or(s.Place(key, text), otherwise)
}
