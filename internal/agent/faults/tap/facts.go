// Package tap is a proxy between clients and one PostgreSQL or Redis server. It reads their protocol, counts what each
// client does, and breaks connections as a failover does. It exists only while a fault or a drill needs it.
package tap

import "time"

// Facts are what a tap has seen. They have counters and no times, because the reader has another clock.
type Facts struct {
	// Connections are those that the clients have not closed.
	Connections []Connection `json:"connections,omitempty"`
	// Clients has the totals of each client address.
	Clients map[string]Totals `json:"clients,omitempty"`
	// Cuts are the aims that were hit.
	Cuts []Cut `json:"cuts,omitempty"`
}

// State says where a connection leads.
type State string

// States of a connection.
const (
	Live    State = "live"
	Demoted State = "demoted"
	Silent  State = "silent"
)

// Connection is one connection of a client.
type Connection struct {
	Client string `json:"client"`
	Port   uint16 `json:"port"`
	State  State  `json:"state"`
	// Waiting is set while a request has no reply.
	Waiting bool `json:"waiting,omitempty"`
	// Duties are what the client waits for on this connection, such as "LISTEN jobs" or "BRPOP queue".
	Duties []string `json:"duties,omitempty"`
	// Backend is the process of PostgreSQL that serves the connection.
	Backend uint32 `json:"backend,omitempty"`
}

// Totals count what one client has done since the tap was opened.
type Totals struct {
	// Library is the name that a client of Redis has announced.
	Library string `json:"library,omitempty"`
	Opened  int    `json:"opened"`
	// Answered counts the requests that succeeded, and ReadOnly those that a demoted server refused.
	Answered int `json:"answered"`
	ReadOnly int `json:"readOnly,omitempty"`
	// Writes are the committed writes that changed something, by name, such as "INSERT orders" or "INCR visits".
	Writes map[string]Write `json:"writes,omitempty"`
}

// Write counts the commits of one distinct write.
type Write struct {
	Count int `json:"count"`
	// Accumulates is set if a second commit changes the data again, as with INCR.
	Accumulates bool `json:"accumulates,omitempty"`
}

// Moment is when an aim cuts a connection.
type Moment string

// Moments of an aim.
const (
	BeforeCommit Moment = "before-commit"
	AfterCommit  Moment = "after-commit"
)

// Aim cuts the connection of the next write with this name. Without a name, it cuts each distinct write once.
type Aim struct {
	Write  string `json:"write,omitempty"`
	Moment Moment `json:"moment"`
	// Clients limits the aim to these addresses.
	Clients []string `json:"clients,omitempty"`
}

// Cut is an aim that was hit.
type Cut struct {
	Client string `json:"client"`
	Write  string `json:"write"`
}

// Order is a request of a drill to the agent of a node. Without an action, it only asks for the facts.
type Order struct {
	Action Action `json:"action,omitempty"`
	// Pod is the UID of the pod that the action concerns.
	Pod string `json:"pod,omitempty"`
	// Database is postgres or redis.
	Database string `json:"database,omitempty"`
	// Spared are the addresses whose connections are not intercepted: other members and the operator.
	Spared []string `json:"spared,omitempty"`
	// Except are the clients whose open connections a silence or a demotion leaves alone.
	Except []string `json:"except,omitempty"`
	// Proxied are the clients behind a proxy. A silence does not drop their packets: the proxy acknowledges anyway, and
	// could no longer pass on that its client has closed a connection.
	Proxied []string `json:"proxied,omitempty"`
	// For is how long the database is away, how long new connections reach the replica, or how far it lags.
	For time.Duration `json:"for,omitempty"`
	// Address is that of the replica, or the new one of a moved name.
	Address string `json:"address,omitempty"`
	// Services are the host names whose address moves.
	Services []string `json:"services,omitempty"`
	Aim      *Aim     `json:"aim,omitempty"`
	// Sockets are the UIDs of the pods whose open connections the answer lists.
	Sockets []string `json:"sockets,omitempty"`
}

// Action is what an order does.
type Action string

// Actions of an order. All that they do ends with the drill's connection to the agent.
const (
	// Intercept opens a tap in a database's pod. Connections that exist are not changed.
	Intercept Action = "intercept"
	// TakeOver resets the connections that do not pass the tap.
	TakeOver Action = "take-over"
	Reset    Action = "reset"
	Silence  Action = "silence"
	Demote   Action = "demote"
	AimAt    Action = "aim"
	// MoveName and Lag concern pods without a tap: that of an app, and that of a replica.
	MoveName Action = "move-name"
	Lag      Action = "lag"
	// Heal ends all faults. The taps stay.
	Heal Action = "heal"
	// Finish also closes the taps.
	Finish Action = "finish"
)

// Answer is the agent's answer to an order.
type Answer struct {
	Error string `json:"error,omitempty"`
	// Facts are those of the taps, by database.
	Facts map[string]Facts `json:"facts,omitempty"`
	// Sockets are the established connections of the pods that the order names, by UID.
	Sockets map[string][]Socket `json:"sockets,omitempty"`
}

// Socket is an established TCP connection as its pod sees it.
type Socket struct {
	Port       uint16 `json:"port"`
	Remote     string `json:"remote"`
	RemotePort uint16 `json:"remotePort"`
}

// OrderPort is where an agent takes orders. It listens on loopback, so only port forwarding of the API reaches it.
const OrderPort = 7072
