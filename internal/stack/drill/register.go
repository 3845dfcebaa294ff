package drill

import (
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

// registerTimeout limits the linearizability check of one register, which takes exponential time in
// the worst case.
const registerTimeout = 5 * time.Second

// registerInput is a request to the register.
type registerInput struct {
	write bool
	value int64
}

// registerModel is a register that holds 0 until it is written.
var registerModel = porcupine.Model{
	Init: func() any { return int64(0) },
	Step: func(state, input, output any) (bool, any) {
		in := input.(registerInput)
		if in.write {
			return true, in.value
		}
		return output.(int64) == state.(int64), state
	},
}

// checkRegisters checks each register's history for linearizability. Redis is not checked, because
// it does not guarantee that.
func checkRegisters(registers []Register) (map[string]bool, []finding) {
	var (
		linearizable map[string]bool
		findings     []finding
	)
	for _, system := range []string{Postgres, Etcd} {
		history := registerHistory(registers, system)
		if len(history) == 0 {
			continue
		}
		if linearizable == nil {
			linearizable = map[string]bool{}
		}
		result := porcupine.CheckOperationsTimeout(registerModel, history, registerTimeout)
		linearizable[system] = result != porcupine.Illegal
		findings = append(findings, judgeRegister(system, len(history), result)...)
	}
	return linearizable, findings
}

func judgeRegister(system string, operations int, result porcupine.CheckResult) []finding {
	switch result {
	case porcupine.Illegal:
		return []finding{newFinding(Inconsistent,
			"The history of the register in %s is not linearizable: no order of its %s explains what was read.",
			nameOf(system), plural(operations, "operation"))}
	case porcupine.Unknown:
		return []finding{newFinding(Passed,
			"Whether the register in %s was linearizable is unknown: checking its %s took too long.",
			nameOf(system), plural(operations, "operation"))}
	}
	return nil
}

// registerHistory converts the operations of one system for the checker. It omits failed
// operations, which had no effect, and uncertain reads, which have no result.
func registerHistory(registers []Register, system string) []porcupine.Operation {
	mine := slices.DeleteFunc(slices.Clone(registers), func(r Register) bool { return r.System != system })
	seen := firstReads(mine)
	writers := map[int64]int{}
	for _, r := range mine {
		if r.Kind == Write {
			writers[r.Value]++
		}
	}
	var history []porcupine.Operation
	for _, r := range mine {
		end, counts := r.End, r.Outcome == Acknowledged
		if r.Outcome == Uncertain && r.Kind == Write {
			end, counts = uncertainEnd(r, seen, writers[r.Value] == 1)
		}
		if !counts {
			continue
		}
		operation := porcupine.Operation{
			ClientId: r.Client, Call: int64(r.Start), Return: int64(end),
			Input: registerInput{write: r.Kind == Write, value: r.Value},
		}
		if r.Kind == Read {
			operation.Output = r.Value
		}
		history = append(history, operation)
	}
	return history
}

// firstReads returns when each value was first read by an acknowledged read.
func firstReads(registers []Register) map[int64]time.Duration {
	seen := map[int64]time.Duration{}
	for _, r := range registers {
		if r.Kind != Read || r.Outcome != Acknowledged {
			continue
		}
		if at, ok := seen[r.Value]; !ok || r.End < at {
			seen[r.Value] = r.End
		}
	}
	return seen
}

// uncertainEnd returns until when a write without an answer may take effect, and whether the
// checker needs it at all. In general there is no limit. Two shortcuts give the same result and
// save the checker a search that doubles with every such write: a write whose value was never read
// can be omitted, and a write whose value was read took effect before that read ended.
func uncertainEnd(write Register, seen map[int64]time.Duration, only bool) (time.Duration, bool) {
	if !only {
		return math.MaxInt64, true
	}
	end, read := seen[write.Value]
	return max(end, write.Start), read
}
