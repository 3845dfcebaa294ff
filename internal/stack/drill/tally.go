package drill

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"
)

// stored identifies a value that a client wrote.
type stored struct {
	client string
	value  int64
}

// content is the data of a member: the number of times it has each value.
type content map[stored]int

// systemFinals are the final reads of the members of one system.
type systemFinals struct {
	leader    string
	authority content // nil if it could not be read
	others    []Final
	problems  []string
}

func sortFinals(finals []Final) map[string]*systemFinals {
	sorted := map[string]*systemFinals{}
	for _, final := range finals {
		mine := sorted[final.System]
		if mine == nil {
			mine = &systemFinals{}
			sorted[final.System] = mine
		}
		switch {
		case final.Error != "":
			mine.problems = append(mine.problems, final.Member+": "+final.Error)
		case final.Authority && mine.authority == nil:
			mine.leader, mine.authority = final.Member, contentOf(final)
		default:
			mine.others = append(mine.others, final)
		}
	}
	return sorted
}

func contentOf(final Final) content {
	has := content{}
	for _, row := range final.Rows {
		if row.Count > 0 {
			has[stored{row.Client, row.Value}] += row.Count
		}
	}
	return has
}

// judgeFinals finds final reads that are missing or failed, and members that differ from the leader
// although the system converged.
func judgeFinals(run Run, finals map[string]*systemFinals, tallies []Tally) []finding {
	var findings []finding
	for _, system := range systemsOf(tallies) {
		if !storesData(system) {
			continue
		}
		mine := finals[system]
		if mine == nil {
			mine = &systemFinals{}
		}
		for _, problem := range mine.problems {
			findings = append(findings, newFinding(NotRecovered,
				"%s could not be read after the run: %s.", nameOf(system), problem))
		}
		if mine.authority == nil {
			findings = append(findings, newFinding(NotRecovered,
				"The final data of %s is unknown: no leader could be read.", nameOf(system)))
			continue
		}
		for _, other := range mine.others {
			findings = append(findings, judgeMember(run, mine, other)...)
		}
	}
	return findings
}

// judgeMember compares one member with the leader. If the system never converged, a difference is
// only a symptom of that.
func judgeMember(run Run, mine *systemFinals, other Final) []finding {
	has := contentOf(other)
	missing, extra := countMissing(mine.authority, has), countMissing(has, mine.authority)
	if missing+extra == 0 {
		return nil
	}
	verdict := Inconsistent
	if run.Converged == 0 {
		verdict = NotRecovered
	}
	return []finding{newFinding(verdict,
		"%s differs from the leader %s in %s: it lacks %s and has %d that the leader has not.",
		other.Member, mine.leader, nameOf(other.System), plural(missing, "value"), extra)}
}

// countMissing counts the values that one member has more often than the other.
func countMissing(one, other content) int {
	var n int
	for value, count := range one {
		if other[value] < count {
			n++
		}
	}
	return n
}

// tallyKey identifies a tally.
type tallyKey struct{ system, route string }

// tallyUp counts the operations by system and route, and compares them with the leaders' final
// data.
func tallyUp(run Run, finals map[string]*systemFinals) []Tally {
	routes := map[tallyKey][]Operation{}
	for _, op := range run.Operations {
		key := tallyKey{op.System, op.Route}
		routes[key] = append(routes[key], op)
	}
	backwards := backwardReads(run.Operations)
	tallies := map[tallyKey]*Tally{}
	for key, ops := range routes {
		t := &Tally{System: key.system, Route: key.route, Backwards: backwards[key]}
		t.WriteGap, t.ReadGap = gap(run, ops, Write).Seconds(), gap(run, ops, Read).Seconds()
		countWrites(t, ops, finals[key.system])
		t.Errors = errorsOf(ops, run.Injected)
		tallies[key] = t
	}
	for system, mine := range finals {
		countRows(tallies, system, run.Operations, mine.authority)
	}
	return sorted(tallies)
}

// countWrites counts writes by outcome, and finds lost and recovered ones.
func countWrites(t *Tally, ops []Operation, finals *systemFinals) {
	known := finals != nil && finals.authority != nil && storesData(t.System)
	for _, op := range ops {
		if op.Kind != Write {
			continue
		}
		t.Attempts++
		there := known && finals.authority[stored{op.Client, op.Value}] > 0
		switch op.Outcome {
		case Acknowledged:
			t.Acknowledged++
			if known && !there {
				t.Lost++
				if len(t.LostExamples) < maxExamples {
					t.LostExamples = append(t.LostExamples, fmt.Sprintf("%s:%d", op.Client, op.Value))
				}
			}
		case Failed:
			t.Failed++
		default:
			t.Unknown++
			if there {
				t.Recovered++
			}
		}
	}
}

// errorsOf returns the first errors of writes, with their time after the fault.
func errorsOf(ops []Operation, injected time.Duration) []string {
	var messages []string
	for _, op := range ops {
		if op.Kind == Write && op.Error != "" && len(messages) < maxExamples {
			messages = append(messages, fmt.Sprintf("%+.1f s: %s", (op.End-injected).Seconds(), op.Error))
		}
	}
	return messages
}

// countRows counts unexpected rows and duplicates for the route of the client that wrote them.
func countRows(tallies map[tallyKey]*Tally, system string, ops []Operation, rows content) {
	written, routes := map[stored]bool{}, map[string]string{}
	for _, op := range ops {
		if op.System != system || op.Kind != Write {
			continue
		}
		routes[op.Client] = op.Route
		if op.Outcome != Failed {
			written[stored{op.Client, op.Value}] = true
		}
	}
	for row, count := range rows {
		if written[row] && count == 1 {
			continue
		}
		route, ok := routes[row.client]
		if !ok {
			route = "no known client"
		}
		key := tallyKey{system, route}
		if tallies[key] == nil {
			tallies[key] = &Tally{System: system, Route: route}
		}
		if !written[row] {
			tallies[key].Unexpected++
		}
		if count > 1 {
			tallies[key].Duplicates++
		}
	}
}

// sorted returns the tallies sorted by system, in the order of the reports, and by route.
func sorted(tallies map[tallyKey]*Tally) []Tally {
	list := []Tally{}
	for _, t := range tallies {
		list = append(list, *t)
	}
	order := []string{Postgres, Redis, Etcd, App}
	slices.SortFunc(list, func(a, b Tally) int {
		return cmp.Or(
			cmp.Compare(slices.Index(order, a.System), slices.Index(order, b.System)),
			cmp.Compare(a.System, b.System), cmp.Compare(a.Route, b.Route))
	})
	return list
}

// systemsOf lists the systems that had writes.
func systemsOf(tallies []Tally) []string {
	var systems []string
	for _, t := range tallies {
		if t.Attempts > 0 && !slices.Contains(systems, t.System) {
			systems = append(systems, t.System)
		}
	}
	return systems
}

// reader identifies a sequence of reads that must not go backwards: those of one client, and on
// replicas those of one client from one server, because replicas lag differently.
type reader struct{ system, client, replica string }

// backwardReads counts reads that returned less than an operation that had ended before they began,
// by system and route.
func backwardReads(ops []Operation) map[tallyKey]int {
	histories := map[reader][]Operation{}
	acked := map[reader][]int64{}
	for _, op := range ops {
		if op.Outcome != Acknowledged || op.System == App {
			continue
		}
		who := reader{system: op.System, client: op.Client}
		if op.Kind == Write {
			acked[who] = append(acked[who], op.Value)
		}
		if op.Kind == Read && op.Route == replicaRoute {
			who.replica = replicaRoute + " " + op.Server
		}
		histories[who] = append(histories[who], op)
	}
	backwards := map[tallyKey]int{}
	for who, history := range histories {
		promised := func(value int64) int64 { return value }
		if who.replica != "" {
			promised = upTo(acked[reader{system: who.system, client: who.client}])
		}
		countBackwards(backwards, history, promised)
	}
	return backwards
}

// upTo returns a function that rounds a value down to the highest acknowledged one. A replica may
// show a write before it is acknowledged and lose it with the old leader, so only acknowledged
// values are binding.
func upTo(acked []int64) func(int64) int64 {
	slices.Sort(acked)
	return func(value int64) int64 {
		i := sort.Search(len(acked), func(i int) bool { return acked[i] > value })
		if i == 0 {
			return 0
		}
		return acked[i-1]
	}
}

func countBackwards(backwards map[tallyKey]int, history []Operation, promised func(int64) int64) {
	byEnd, byStart := slices.Clone(history), slices.Clone(history)
	slices.SortStableFunc(byEnd, func(a, b Operation) int { return cmp.Compare(a.End, b.End) })
	slices.SortStableFunc(byStart, func(a, b Operation) int { return cmp.Compare(a.Start, b.Start) })
	var (
		floor int64
		next  int
	)
	for _, op := range byStart {
		for next < len(byEnd) && byEnd[next].End <= op.Start {
			floor = max(floor, promised(byEnd[next].Value))
			next++
		}
		if op.Kind == Read && op.Value < floor {
			backwards[tallyKey{op.System, op.Route}]++
		}
	}
}
