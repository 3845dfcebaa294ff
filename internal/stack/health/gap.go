package health

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Kinds of gaps.
const (
	WasPaused    = "paused"
	Slept        = "slept"
	ClockSetBack = "clock set back"
)

// Gap is an interruption of the whole machine, after which the operator has checked the time-dependent parts.
type Gap struct {
	Kind    string    `json:"kind"`
	Seconds float64   `json:"seconds"`
	Until   time.Time `json:"until"`
	// Woken are the members whose Patroni was made to run its loop at once.
	Woken []string `json:"woken,omitempty"`
	// NotWoken are the members whose Patroni has not answered yet.
	NotWoken []string `json:"notWoken,omitempty"`
}

// WithWoken returns a copy in which these members are woken, too.
func (g Gap) WithWoken(members []string) Gap {
	g.Woken = slices.Concat(g.Woken, members)
	slices.Sort(g.Woken)
	g.NotWoken = slices.DeleteFunc(slices.Clone(g.NotWoken), func(m string) bool { return slices.Contains(members, m) })
	return g
}

// String describes the gap and what was done for a user.
func (g Gap) String() string {
	length := time.Duration(g.Seconds * float64(time.Second)).Round(time.Second)
	what := map[string]string{
		WasPaused:    "The stack was paused for %s",
		Slept:        "The machine slept, or its clock jumped, for %s",
		ClockSetBack: "The clock was set back by %s",
	}[g.Kind]
	text := fmt.Sprintf(what, length) + " until " + g.Until.Local().Format(time.TimeOnly) + "."
	if len(g.NotWoken) > 0 {
		text += " The operator is still trying to wake " + strings.Join(g.NotWoken, ", ") + "."
	}
	if len(g.Woken) > 0 {
		text += " Patroni was woken on " + strings.Join(g.Woken, ", ") + ". Nothing was restarted."
	}
	return text
}
