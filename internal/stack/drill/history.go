// Package drill injects faults into an environment while clients write to it, and judges the
// result: the length of the write gap, and whether acknowledged writes are missing. Histories are
// judged as in Jepsen: an operation is acknowledged, failed, or unknown, and only the first two
// outcomes are binding.
package drill

import "time"

// Outcome is what a client knows about the result of its operation.
type Outcome string

const (
	// Acknowledged: the server confirmed the operation.
	Acknowledged Outcome = "acknowledged"
	// Failed: the operation was certainly not carried out.
	Failed Outcome = "failed"
	// Uncertain: the connection broke or timed out, so the operation may have been carried out or
	// not.
	Uncertain Outcome = "unknown"
)

// Systems that clients write to.
const (
	Postgres = "postgres"
	Redis    = "redis"
	Etcd     = "etcd"
	// App is the backend over HTTP. Its requests are counted, but no data is checked.
	App = "app"
)

// Operation kinds.
const (
	Write = "write"
	Read  = "read"
)

// Operation is one request of one client. Times are relative to the start of the run.
type Operation struct {
	System string `json:"system"`
	// Route is how the client finds the server, for example "multi-host URL".
	Route string `json:"route"`
	// Client is unique in a run. A client sends one operation at a time.
	Client string `json:"client"`
	Kind   string `json:"kind"`
	// Value is what a write adds; values of a client are unique and increasing. For an acknowledged
	// read it is the highest value of this client that the server returned.
	Value   int64         `json:"value"`
	Start   time.Duration `json:"start"`
	End     time.Duration `json:"end"`
	Outcome Outcome       `json:"outcome"`
	// Server is the member that answered, if the client knows it.
	Server string `json:"server,omitempty"`
	Error  string `json:"error,omitempty"`
}

// Register is one operation on a register that all clients share. Its history is checked for
// linearizability, so written values are unique in the run.
type Register struct {
	System  string        `json:"system"`
	Client  int           `json:"client"`
	Kind    string        `json:"kind"`
	Value   int64         `json:"value"`
	Start   time.Duration `json:"start"`
	End     time.Duration `json:"end"`
	Outcome Outcome       `json:"outcome"`
}

// Row is one value of one client in a final read, with the number of times it was found.
type Row struct {
	Client string `json:"client"`
	Value  int64  `json:"value"`
	Count  int    `json:"count"`
}

// Final is the data of one member after recovery, when all members should have the same data.
type Final struct {
	System string `json:"system"`
	Member string `json:"member"`
	// Authority is set for the leader: its rows decide what was lost.
	Authority bool   `json:"authority"`
	Rows      []Row  `json:"-"`
	Error     string `json:"error,omitempty"`
}

// Sample is the state of one member at one moment, from a direct request to it.
type Sample struct {
	At     time.Duration `json:"at"`
	System string        `json:"system"`
	Member string        `json:"member"`
	// Role is leader or replica, or "" if the member did not answer.
	Role string `json:"role"`
	// Writable: the member would accept a write at this moment.
	Writable bool `json:"writable"`
	// Term is the raft term in which an etcd member leads; 0 if unknown.
	Term int64 `json:"term,omitempty"`
	// LagBytes is how far a replica's replay is behind the leader; negative if unknown.
	LagBytes int64 `json:"lagBytes"`
	// Lease is the remaining time of the leader's lease in etcd; negative if there is no leader
	// key. Only samples of PostgreSQL's leader have it.
	Lease time.Duration `json:"lease,omitempty"`
}

// NotableStandstill is the shortest standstill of the clients that reports mention.
const NotableStandstill = time.Second

// Run is everything that was recorded in one run of a scenario.
type Run struct {
	Scenario string    `json:"scenario"`
	Number   int       `json:"number"`
	Began    time.Time `json:"began"`
	// System is the one whose failover the run tests.
	System string `json:"system"`
	// Target is the member that the fault was injected into.
	Target string `json:"target"`
	// Planned events must not lose data in any system.
	Planned bool `json:"planned"`
	// Injected and Healed are when the fault began and ended. Converged is when all members were
	// healthy and in sync again; 0 if that did not happen.
	Injected  time.Duration `json:"injected"`
	Healed    time.Duration `json:"healed"`
	Converged time.Duration `json:"converged"`
	Ended     time.Duration `json:"ended"`
	// Standstill is the longest time in which the clients themselves did not run, for example
	// because the machine was busy or asleep. That part of a gap is not caused by a server.
	Standstill time.Duration `json:"standstill"`

	Operations []Operation `json:"-"`
	Registers  []Register  `json:"-"`
	Samples    []Sample    `json:"-"`
	Finals     []Final     `json:"finals"`
	// Conditions and Pods are the observed states of the environment, in order of time.
	Conditions []Condition `json:"conditions,omitempty"`
	Pods       []Pod       `json:"pods,omitempty"`
	// NodesRestarted: the fault itself stops and starts every container.
	NodesRestarted bool `json:"nodesRestarted,omitempty"`
	// Errors are failures of the drill itself. They make its verdict void.
	Errors []string `json:"errors,omitempty"`
}
