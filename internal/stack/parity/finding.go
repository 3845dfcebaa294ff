package parity

import (
	"fmt"
	"regexp"
	"strings"
)

// Side is one environment's value in a finding.
type Side struct {
	Value  string `json:"value"`
	Source string `json:"source,omitempty"`
}

// Finding is a difference between an environment and its target.
type Finding struct {
	Fact     string   `json:"fact" mask:"-"`
	Severity Severity `json:"severity"`
	Here     Side     `json:"here"`
	Target   Side     `json:"target"`
	// Impact is what the difference leads to.
	Impact string `json:"impact" mask:"-"`
	// Remedy says how to remove it.
	Remedy string `json:"remedy,omitempty" mask:"known"`
	// Fix is the path in the environment's spec that sets the value; empty if pawskind cannot change it.
	Fix string `json:"fix,omitempty" mask:"-"`
	// Restarts is set if the fix restarts the servers, one after another.
	Restarts bool `json:"restarts,omitempty"`
	// Accepted is why the difference does not count; empty if it does.
	Accepted string `json:"accepted,omitempty"`

	// part is the part of the score that the fact belongs to.
	part     part
	distance distance
	required bool
}

func finding(rule Rule, here, target Fact) Finding {
	f := Finding{
		Fact: rule.Fact, Severity: rule.Severity, Impact: rule.Impact, Accepted: rule.Accepted,
		Here:   Side{here.Value, here.Source},
		Target: Side{target.Value, target.Source},
		Fix:    rule.Fix, Restarts: rule.Restart, part: rule.part(), required: rule.Required,
	}
	if rule.Type == Version {
		f.distance = versionDistance(Component(rule.Fact), here.Value, target.Value)
		f.Severity = versionSeverity(rule.Severity, f.distance)
	}
	f.Remedy = remedy(rule, target.Value)
	if refused := refusedValues[rule.Fact]; refused != nil && refused.MatchString(target.Value) {
		f.Fix, f.Remedy = "", "This environment does not support the target's value. Change it there"
	}
	return f
}

// refusedValues are values that a PawsEnvironment refuses.
var refusedValues = map[string]*regexp.Regexp{
	"sentinel.members":                          regexp.MustCompile(`^0$`),
	"postgres.setting.synchronous_commit":       regexp.MustCompile(`^(off|local|false|no|0)$`),
	"postgres.setting.shared_preload_libraries": regexp.MustCompile(`timescaledb|citus|pg_cron|pgaudit|bg_mon|pg_partman`),
}

// versionSeverity lowers the severity of smaller distances: another patch release is worth knowing only.
func versionSeverity(most Severity, d distance) Severity {
	switch {
	case d == otherPatch:
		return Info
	case d == otherMinor && most == Critical:
		return Warning
	}
	return most
}

// amongMembers returns the finding for a setting that only some members here have.
func (f Finding) amongMembers(others []string) Finding {
	f.Here.Value += " (" + strings.Join(others, ", ") + ")"
	f.Impact = "The members here differ from each other. " + f.Impact
	f.Fix, f.Remedy = "", "Undo the change on that member"
	if name, found := strings.CutPrefix(f.Fact, "postgres.setting."); found {
		f.Remedy += ": ALTER SYSTEM RESET " + name
	}
	return f
}

// amongServers returns the finding for a fact in which independent servers of the target differ.
func (f Finding) amongServers(rule Rule, others []string) Finding {
	f.Target.Value += " (" + strings.Join(others, ", ") + ")"
	f.Impact = "The target's servers differ from each other. " + f.Impact
	f.Fix, f.Remedy = "", "This environment has one server for all. Accept the difference if that is enough"
	f.Severity, f.distance = rule.Severity, otherMajor
	return f
}

// remedy says what to write in pawskind.yaml to have the target's value.
func remedy(rule Rule, target string) string {
	if name, shared := strings.CutPrefix(rule.Fact, SharedVariable); shared {
		return fmt.Sprintf("To match: set env.%s: %q in pawskind.yaml, for the app that uses it", name, target)
	}
	if name, variable, found := strings.Cut(strings.TrimPrefix(rule.Fact, "app."), ".env."); found {
		return fmt.Sprintf("To match: apps.%s.env.%s: %q in pawskind.yaml", name, variable, target)
	}
	if rule.Fix != "" {
		return fmt.Sprintf("To match: spec.%s: %s in pawskind.yaml", rule.Fix, target)
	}
	return rule.Remedy
}
