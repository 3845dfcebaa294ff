package parity

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/mask"
)

// Options control a comparison.
type Options struct {
	Rules  *Rules
	Accept []Acceptance
	Now    time.Time
}

// Report is the result of a comparison.
type Report struct {
	// Target is what the environment was compared with.
	Target string `json:"target"`
	Score  Score  `json:"score"`
	// Findings are the differences, the worst first.
	Findings []Finding `json:"findings"`
	// Equal are the facts without a difference.
	Equal []Finding `json:"equal,omitempty"`
	// Unknown are facts that one side does not say, or that could not be read.
	Unknown []string `json:"unknown,omitempty" mask:"-"`
	// Unread are the parts of the sources that could not be read.
	Unread []Unread `json:"unread,omitempty"`
	// Unclassified are the target's facts that no rule knows. They cost nothing.
	Unclassified []Fact `json:"unclassified,omitempty"`
	// Notes are about accepted differences (expired, unused or refused ones) and about what the target does not have.
	Notes []string `json:"notes,omitempty"`

	options Options
	// open is set if a file or an object was not read. Any fact can be in it.
	open bool
	// unknown counts the unknown facts by severity and by part of the score.
	unknown map[Severity]int
	missing map[part]int
}

// Compare compares an environment with its target.
func Compare(here, target *Facts, o Options) Report {
	settings, _ := splitAcceptances(o.Accept)
	target, settings, accepted := withoutAccepted(target, settings, o.Now)
	c := comparison{here: here, target: target, rules: o.Rules, severities: map[Severity]int{}, parts: map[part]int{}}
	for _, key := range c.keys() {
		c.compare(key)
	}
	c.checkProportions()
	c.compareSecrets()
	r := Report{
		Target: target.Name, Equal: c.equal, Unknown: c.unknown, Unclassified: c.unclassified,
		Unread: c.unreadParts(), options: o, unknown: c.severities, missing: c.parts,
	}
	r.open = len(target.Unread)+len(here.Unread) > 0
	r.Findings, r.Notes = accept(c.different, settings, o.Now)
	r.Notes = append(r.Notes, accepted...)
	slices.SortStableFunc(r.Findings, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(rank(a), rank(b)), cmp.Compare(a.Fact, b.Fact))
	})
	if note := absentNote(target); note != "" {
		r.Notes = append(r.Notes, note)
	}
	r.Score = r.score()
	return r
}

// Count returns how many findings of a severity count.
func (r Report) Count(s Severity) (n int) {
	for _, f := range r.Findings {
		if f.Severity == s && f.Accepted == "" {
			n++
		}
	}
	return n
}

// Compared reports whether both sides say the same fact at least once.
func (r Report) Compared() bool {
	return len(r.Equal) > 0 || slices.ContainsFunc(r.Findings, func(f Finding) bool { return f.part != security })
}

// CanHide reports whether differences of this severity can be in what is not known.
func (r Report) CanHide(s Severity) bool {
	return r.open || !r.Compared() || r.unknown[s] > 0 && (len(r.Unread) > 0 || !r.Score.Passes())
}

// Open reports whether a file or an object was not read. The score then says nothing about it.
func (r Report) Open() bool { return r.open }

// Differs reports whether the environment is certainly not production-like.
func (r Report) Differs() bool { return r.Score.Fails() || r.Count(Critical) > 0 }

// Matches reports whether the environment is certainly production-like.
func (r Report) Matches() bool { return !r.Differs() && r.Score.Passes() && len(r.Unread) == 0 }

func rank(f Finding) int {
	order := slices.Index([]Severity{Critical, Warning, Info}, f.Severity)
	if f.Accepted != "" {
		return order + 10
	}
	return order
}

type comparison struct {
	here, target *Facts
	rules        *Rules

	different, equal []Finding
	proportional     []Finding
	unclassified     []Fact
	unread           []Unread
	unknown          []string
	severities       map[Severity]int
	parts            map[part]int
}

// keys returns all facts that one of both sides or a rule names.
func (c *comparison) keys() []string {
	keys := c.rules.Keys()
	for _, f := range append(slices.Clone(c.here.Facts), c.target.Facts...) {
		keys = append(keys, f.Key)
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

func (c *comparison) compare(key string) {
	rule, found := c.rules.Find(key)
	if !found {
		if fact, isThere := c.target.Get(key); isThere && fact.Unread == "" {
			c.unclassified = append(c.unclassified, withoutVariable(fact))
		}
		return
	}
	if app, isApp := appOf(key); isApp && !c.here.Describes("app."+app) && !strings.HasSuffix(key, ".present") {
		return // it does not run here, which is a difference of its own
	}
	here, mine := c.here.look(rule)
	target, theirs := c.target.look(rule)
	if mine == silent && theirs == known {
		here, mine = c.implied(key)
	}
	switch {
	case mine == absent || theirs == absent || mine == silent && theirs == silent:
	case mine == known && theirs == known:
		c.judge(rule, here, target)
	default:
		c.addUnknown(rule)
		for _, fact := range []Fact{here, target} {
			if fact.Unread != "" && rule.matters() {
				c.addUnread(fact)
			}
		}
	}
}

// addUnread adds the reason why a fact is unknown. Facts with the same reason share an entry.
func (c *comparison) addUnread(fact Fact) {
	for i, u := range c.unread {
		if facts, shared := strings.CutSuffix(u.Reason, ": "+fact.Unread); shared && u.Source == fact.Source {
			c.unread[i].Reason = facts + ", " + fact.Key + ": " + fact.Unread
			return
		}
	}
	c.unread = append(c.unread, Unread{fact.Source, fact.Key + ": " + fact.Unread})
}

// judge compares a fact that both sides have.
func (c *comparison) judge(rule Rule, here, target Fact) {
	equal := rule.equal(here.Value, target.Value)
	if here.Default && target.Default && equal {
		return
	}
	f := finding(rule, here, target)
	switch {
	case rule.Proportional:
		c.proportional = append(c.proportional, f)
	case len(here.Others) > 0:
		c.different = append(c.different, f.amongMembers(here.Others))
	case len(target.Others) > 0 && !rule.Topology:
		c.different = append(c.different, f.amongServers(rule, target.Others))
	case equal:
		c.equal = append(c.equal, f)
	default:
		if own, isOurs := rule.Ours[rule.Fact]; target.Default && isOurs && rule.equal(own, here.Value) {
			f.Accepted = "pawskind sets it itself, and the target has the default"
		}
		c.different = append(c.different, f)
	}
}

// implied returns the value here of a fact that only the target mentions.
func (c *comparison) implied(key string) (Fact, state) {
	switch {
	case strings.HasSuffix(key, ".present"): // an app that only the target has
		return Fact{Key: key, Value: "0"}, known
	case key == PoolMode:
		for _, fact := range c.here.Facts { // of a PgBouncer among the apps
			if IsVariable(fact.Key) && strings.HasSuffix(fact.Key, "POOL_MODE") {
				return fact, known
			}
		}
		return Fact{Key: key, Value: "session", Source: "no pooler"}, known
	case strings.HasSuffix(key, ".servers"):
		return Fact{Key: key, Value: "1"}, known
	case strings.HasPrefix(key, SharedVariable), IsVariable(key) && slices.Contains(c.here.Complete, Component(key)):
		return Fact{Key: key, Source: "not set"}, known
	}
	return Fact{}, silent
}

// matters reports whether a difference can count.
func (r Rule) matters() bool { return r.Accepted == "" && r.Severity != Info }

func (c *comparison) addUnknown(rule Rule) {
	if !rule.matters() {
		return
	}
	c.parts[rule.part()]++
	c.severities[rule.Severity]++
	c.unknown = append(c.unknown, rule.Fact)
}

// unreadParts returns what the readers could not read, and the facts without a usable value.
func (c *comparison) unreadParts() []Unread {
	all := slices.Concat(c.target.Unread, c.here.Unread, c.unread)
	for _, names := range [][2]string{{"postgres", "PostgreSQL"}, {"redis", "Redis"}} {
		component, product := names[0], names[1]
		if len(c.target.Unread) == 0 && !c.target.Describes(component) && !slices.Contains(c.target.Absent, component) {
			all = append(all, Unread{c.target.Name, "no file describes its " + product})
		}
	}
	hide := mask.New() // the operator has no other mask
	c.target.LearnSecrets(hide)
	for i, u := range all {
		all[i].Reason = hide.Text(u.Reason)
	}
	return all
}

// withoutVariable hides the value of an app's variable that no rule knows. It could be a secret with any name.
func withoutVariable(fact Fact) Fact {
	if IsVariable(fact.Key) {
		fact.Value = mask.Stars
	}
	return fact
}

// absentNote names the databases that the target does not have.
func absentNote(target *Facts) string {
	var names []string
	for _, name := range target.Absent {
		if !strings.Contains(name, ".") && !target.Describes(name) {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		return ""
	}
	slices.Sort(names)
	if len(target.Unread) > 0 {
		return "Not compared, because the servers that were read have none: " + strings.Join(names, ", ")
	}
	return "Not compared, because they do not exist in " + target.Name + ": " + strings.Join(names, ", ")
}

func (r Rule) equal(a, b string) bool {
	if r.Type == Version {
		return versionDistance(Component(r.Fact), a, b) == sameVersion
	}
	return r.normal(a) == r.normal(b)
}

// normal returns the value in a form that is equal for equal values.
func (r Rule) normal(value string) string {
	value = r.Type.normal(value, r.Unit)
	if value == "0" && r.Zero != "" {
		return r.Type.normal(r.Zero, r.Unit)
	}
	return cmp.Or(synonyms[r.Fact][value], value)
}

// synonyms are the values that PostgreSQL maps to another one, by facts.
var synonyms = map[string]map[string]string{
	"postgres.setting.wal_level":           {"hot_standby": "replica", "archive": "replica"},
	"postgres.setting.password_encryption": {"on": "md5", "true": "md5", "yes": "md5", "1": "md5"}, // until version 13
	"postgres.setting.synchronous_commit":  switches,
	"postgres.setting.archive_mode":        switches,
}

// switches are the other spellings of on and off in settings that also have further values.
var switches = map[string]string{"true": "on", "yes": "on", "1": "on", "false": "off", "no": "off", "0": "off"}

// Explain returns one fact on both sides, also if it does not differ.
func Explain(here, target *Facts, rule Rule) Finding {
	mine, _ := here.look(rule)
	theirs, _ := target.look(rule)
	return finding(rule, mine, theirs)
}
