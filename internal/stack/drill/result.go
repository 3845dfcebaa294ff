package drill

import (
	"time"

	"github.com/paws360/pawskind/internal/problem"
)

// Verdict is the overall result of a run.
type Verdict string

const (
	// Passed: no acknowledged write is missing and no other rule was broken.
	Passed Verdict = "passed"
	// Bounded: Redis lost acknowledged writes in an unplanned event. They are counted, but Redis
	// does not guarantee them.
	Bounded Verdict = "passed-with-bounded-loss"
	// Lost: an acknowledged write is missing although the system guarantees it.
	Lost Verdict = "data-lost"
	// SplitBrain: two members accepted writes at the same time.
	SplitBrain Verdict = "split-brain"
	// Inconsistent: there are unexpected rows, duplicates, reads that went backwards, members that
	// differ, or a history that is not linearizable.
	Inconsistent Verdict = "inconsistent"
	// AppFailed: the application still failed after recovery, or had to be restarted.
	AppFailed Verdict = "app-failed"
	// Misreported: the condition Ready did not match the observed state.
	Misreported Verdict = "misreported"
	// NotRecovered: the system did not become healthy again in time.
	NotRecovered Verdict = "not-recovered"
	// Void: the drill itself failed, so the run proves nothing.
	Void Verdict = "void"
)

// Tally counts the writes and reads of one system over one route.
type Tally struct {
	System string `json:"system"`
	Route  string `json:"route"`
	// Attempts = Acknowledged + Failed + Unknown writes.
	Attempts     int `json:"attempts"`
	Acknowledged int `json:"acknowledged"`
	Failed       int `json:"failed"`
	Unknown      int `json:"unknown"`
	// Lost writes were acknowledged and are missing. Recovered writes were unknown and are present.
	Lost      int `json:"lost"`
	Recovered int `json:"recovered"`
	// Unexpected values are present although they were never written, or their write certainly
	// failed.
	Unexpected int `json:"unexpected"`
	Duplicates int `json:"duplicates"`
	// Backwards counts reads that returned less than an earlier acknowledged write or read of the
	// same client.
	Backwards int `json:"backwards"`
	// WriteGap is the longest time without an acknowledged write that overlaps the fault; ReadGap
	// is the same for reads. Seconds.
	WriteGap float64 `json:"writeGapSeconds"`
	ReadGap  float64 `json:"readGapSeconds"`
	// Routing is how long a route failed to reach the new leader after it accepted writes. Seconds;
	// negative if not observed.
	Routing float64 `json:"routingSeconds"`
	// LostExamples lists a few lost writes as client:value.
	LostExamples []string `json:"lostExamples,omitempty"`
	// Errors lists the errors of the first writes that were not acknowledged, with their time after
	// the fault.
	Errors []string `json:"errors,omitempty"`
}

// Phase is a phase of a failover (addendum §4). Seconds are relative to the fault; negative if the
// phase was not observed.
type Phase struct {
	Name  string  `json:"name"`
	Begin float64 `json:"beginSeconds"`
	End   float64 `json:"endSeconds"`
}

// Phase names, in order.
const (
	Detection     = "detection"
	LeaseExpiry   = "lease expiry"
	Election      = "election"
	Promotion     = "promotion"
	Stabilisation = "stabilisation"
)

// Judgement is the verdict on one run with the measurements behind it.
type Judgement struct {
	Verdict Verdict  `json:"verdict"`
	Reasons []string `json:"reasons,omitempty"`
	Tallies []Tally  `json:"tallies"`
	Phases  []Phase  `json:"phases"`
	// Leaders lists the members that led the run's system, in order.
	Leaders []string `json:"leaders"`
	// Overlap is the longest time in which two members of one system accepted writes
	// simultaneously.
	Overlap time.Duration `json:"overlap"`
	// Linearizable is keyed by system. Systems without a register have no entry. It is false only
	// if a violation is proven; inconclusive checks are in Reasons.
	Linearizable map[string]bool `json:"linearizable,omitempty"`
	// Redundancy is when all members were replicating again, in seconds after the fault; negative
	// if they never were.
	Redundancy float64 `json:"redundancySeconds"`
	// Truth compares the condition Ready and the application's health with the observed state.
	Truth Truth `json:"truth"`
}

// Distribution summarises a measurement over all runs.
type Distribution struct {
	N   int     `json:"n"`
	P50 float64 `json:"p50"`
	P95 float64 `json:"p95"`
	Max float64 `json:"max"`
}

// JudgedRun is a run with its judgement.
type JudgedRun struct {
	Run
	Judgement Judgement `json:"judgement"`
}

// Result is the result of a drill: all runs of one scenario.
type Result struct {
	Scenario    string      `json:"scenario"`
	Title       string      `json:"title"`
	Environment string      `json:"environment"`
	Profile     string      `json:"profile"`
	Began       time.Time   `json:"began"`
	Machine     string      `json:"machine"`
	Verdict     Verdict     `json:"verdict"`
	Runs        []JudgedRun `json:"runs"`
	// NotTested says what the drill proves nothing about.
	NotTested []string `json:"notTested,omitempty"`
	// WriteGap and ReadGap are keyed by "system/route", Phases by phase name. Seconds.
	WriteGap map[string]Distribution `json:"writeGap"`
	ReadGap  map[string]Distribution `json:"readGap"`
	Phases   map[string]Distribution `json:"phases"`
	// Routing is the extra delay of each route to the new leader, keyed by "system/route".
	// Redundancy is when all members were replicating again. Seconds.
	Routing    map[string]Distribution `json:"routing"`
	Redundancy Distribution            `json:"redundancy"`
}

// AppNotTested is what all drills of the databases leave open.
const AppNotTested = "This is about the databases. The app was not tested: pawskind drill app does that."

// Problem returns the first reason of the worst verdict, or nil if the drill passed.
func (r Result) Problem() error {
	if r.Verdict == Passed || r.Verdict == Bounded {
		return nil
	}
	why := ""
	for _, run := range r.Runs {
		if run.Judgement.Verdict == r.Verdict && len(run.Judgement.Reasons) > 0 {
			why = run.Judgement.Reasons[0]
			break
		}
	}
	return problem.New(problem.DrillVerdict, "%s: %s. %s", r.Scenario, r.Verdict, why)
}
