package parity

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"
)

// Acceptance is a difference that a project has decided to live with.
type Acceptance struct {
	// Fact is the key of a fact, or a pattern with *.
	Fact string `yaml:"fact" json:"fact"`
	// Reason and Owner are for readers.
	Reason string `yaml:"reason" json:"reason"`
	Owner  string `yaml:"owner,omitempty" json:"owner,omitempty"`
	// Expires is the day from which the difference counts again, as 2027-03-31. Empty: never.
	Expires string `yaml:"expires,omitempty" json:"expires,omitempty"`
}

// warnBefore is how long before its end an acceptance is reported.
const warnBefore = 14 * 24 * time.Hour

// splitAcceptances separates the entries about settings from those about measured behaviour, which is compared later.
func splitAcceptances(entries []Acceptance) (settings, measures []Acceptance) {
	for _, entry := range entries {
		if Component(entry.Fact) == string(behaviour) {
			measures = append(measures, entry)
		} else {
			settings = append(settings, entry)
		}
	}
	return settings, measures
}

// unreadPrefix begins entries that accept a file which is not read.
const unreadPrefix = "unread."

// withoutAccepted returns the target without the unread files that entries accept, the other entries, and notes. If
// anything stays unread, it can have a Redis.
func withoutAccepted(target *Facts, entries []Acceptance, now time.Time) (*Facts, []Acceptance, []string) {
	var files []Finding
	for _, u := range target.Unread {
		file, _, _ := strings.Cut(u.Source, ":")
		files = append(files, Finding{Fact: unreadPrefix + file})
	}
	isFile := func(a Acceptance) bool { return strings.HasPrefix(a.Fact, unreadPrefix) }
	ofFiles := slices.DeleteFunc(slices.Clone(entries), func(a Acceptance) bool { return !isFile(a) })
	files, notes := accept(files, ofFiles, now)
	rest := *target
	rest.Unread = nil
	for i, u := range target.Unread {
		if files[i].Accepted == "" {
			rest.Unread = append(rest.Unread, u)
		} else {
			notes = append(notes, fmt.Sprintf("Not read, and accepted: %s (%s)", u.Source, files[i].Accepted))
		}
	}
	if len(rest.Unread) > 0 && !rest.Describes("redis") {
		rest.DoubtRedis()
	}
	return &rest, slices.DeleteFunc(slices.Clone(entries), isFile), notes
}

// accept marks the accepted findings. The notes report entries that are expired, about to expire, refused or unused.
func accept(findings []Finding, entries []Acceptance, now time.Time) ([]Finding, []string) {
	var notes []string
	findings = slices.Clone(findings)
	for _, entry := range entries {
		note := entry.apply(findings, now)
		if note != "" {
			notes = append(notes, note)
		}
	}
	return findings, notes
}

func (a Acceptance) apply(findings []Finding, now time.Time) (note string) {
	end, err := time.Parse(time.DateOnly, a.Expires)
	switch {
	case a.Expires != "" && err != nil:
		return fmt.Sprintf("The accepted difference %s does not count: expires is %q and must be a day such as 2027-03-31",
			a.Fact, a.Expires)
	case a.Expires != "" && !now.Before(end):
		return fmt.Sprintf("The accepted difference %s expired on %s and counts again", a.Fact, a.Expires)
	case a.Expires != "" && end.Sub(now) < warnBefore:
		note = fmt.Sprintf("The accepted difference %s expires on %s", a.Fact, a.Expires)
	}
	used := false
	for i, f := range findings {
		if matched, _ := path.Match(a.Fact, f.Fact); !matched {
			continue
		}
		used = true
		if f.part == security || f.required {
			note = fmt.Sprintf("%s cannot be accepted: %s", f.Fact, f.Impact)
			continue
		}
		findings[i].Accepted = a.Reason
		if a.Reason == "" {
			findings[i].Accepted = "accepted in pawskind.yaml"
		}
	}
	if !used {
		return fmt.Sprintf("The accepted difference %s was not found in this comparison", a.Fact)
	}
	return note
}
