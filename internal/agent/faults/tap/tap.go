// Package tap is a proxy between clients and one PostgreSQL or Redis server. It parses their protocol, counts what each
// client does, and breaks connections as a failover does. It exists only while a fault or a drill needs it.
// docs/drill-internals.md has a diagram.
package tap

import (
	"crypto/tls"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/accept"
	"github.com/paws360/pawskind/internal/stack/fault/agentapi"
)

// Tap is the proxy in front of one server.
type Tap struct {
	// Database is postgres or redis.
	Database string
	// Server is the address of the server.
	Server      string
	Dial        func(address string) (net.Conn, error)
	Certificate func() (tls.Certificate, error)
	Now         func() time.Time
	// Marks is the first eight digits of the UUIDs whose steps are recorded, or empty.
	Marks string

	scripts scripts
	once    sync.Once
	marks   *markFinder

	mu    sync.Mutex
	links []*link
	// unread is what has happened since the last call of Read.
	unread agentapi.Facts
	faults
	closed bool
}

// maxSteps limits the steps that are kept between two calls of Read.
const maxSteps = 20_000

// Serve accepts connections until the listener is closed.
func (t *Tap) Serve(listener net.Listener) {
	for {
		client, err := accept.Next(listener)
		if err != nil {
			return
		}
		if l := t.admit(client); l != nil {
			go l.run()
		} else {
			reset(client)
		}
	}
}

// admit returns the link for a new connection, or nil if the connection is refused.
func (t *Tap) admit(client net.Conn) *link {
	t.mu.Lock()
	defer t.mu.Unlock()
	from, err := netip.ParseAddrPort(client.RemoteAddr().String())
	if err != nil || t.closed {
		return nil
	}
	l := newLink(t, client, from)
	if t.affects(l) && t.Now().Before(t.refuseUntil) {
		return nil
	}
	if t.affects(l) && t.Now().Before(t.replicaUntil) {
		l.state, l.address = agentapi.Demoted, t.replica
	}
	t.links = append(t.links, l)
	return l
}

func (t *Tap) remove(l *link) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.links = slices.DeleteFunc(t.links, func(other *link) bool { return other == l })
}

// record adds to the activity of a client. The caller holds the lock.
func (t *Tap) record(l *link, more agentapi.Activity) {
	if t.unread.Clients == nil {
		t.unread.Clients = map[string]agentapi.Activity{}
	}
	activity := t.unread.Clients[l.from]
	activity.Add(more)
	t.unread.Clients[l.from] = activity
}

// recordReply records the error, statements and commits of a reply. It returns the name of the last committed
// transaction that changed something.
func (t *Tap) recordReply(l *link, r reply) (committed string) {
	if !r.done && r.code == "" {
		return ""
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	l.refused = l.refused || r.code == agentapi.ReadOnlySQL || r.code == agentapi.ReadOnlyRedis
	c := l.describe()
	now := t.Now()
	did := agentapi.Activity{Statements: map[string]int{}, Spaces: []string{c.Space}}
	if r.code != "" {
		did.Errors = map[string]agentapi.Error{r.code: {Count: 1, Message: r.message, Connection: c}}
	}
	if r.done && !r.failed {
		did.Answered, did.Greetings = 1, []string{c.Greeting}
	}
	for _, text := range r.statements {
		did.Statements[text]++
	}
	for _, one := range r.committed {
		if l.state == agentapi.Demoted { // a script that only reads succeeds there
			break
		}
		if changes := one.activity(); len(changes.Writes) > 0 {
			did.Add(changes)
			committed = one.name()
			l.refused = false
		}
		for _, step := range one.steps() {
			step.Client = c.Client
			step.Port = c.Port
			step.At = now
			step.Sent = r.sentAt
			step.Unreplicated = t.cutOff
			if len(t.unread.Steps) < maxSteps {
				t.unread.Steps = append(t.unread.Steps, step)
			}
		}
	}
	t.record(l, did)
	return committed
}

// maxDelivered is the most marks in a reply that counts as handing out jobs. A reply with more marks is a listing.
const maxDelivered = 10

// recordDelivery records the marks that a reply delivers to a client, except those that its own request had.
func (t *Tap) recordDelivery(l *link, marks, requestMarks []string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, mark := range marks {
		if !slices.Contains(requestMarks, mark) && len(marks) <= maxDelivered && len(t.unread.Steps) < maxSteps {
			now := t.Now()
			step := agentapi.Step{Mark: mark, Client: l.from, Port: l.peer.Port(), At: now, Sent: now}
			t.unread.Steps = append(t.unread.Steps, step)
		}
	}
}

func (t *Tap) finder() *markFinder {
	t.once.Do(func() { t.marks = newMarkFinder(t.Marks) })
	return t.marks
}

// Close resets all connections, and refuses new ones.
func (t *Tap) Close() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.closed = true
	t.cutAll(func(*link) bool { return true })
}

// Read returns the open connections, and what has happened since the last call.
func (t *Tap) Read() agentapi.Facts {
	t.mu.Lock()
	defer t.mu.Unlock()
	f := t.unread
	f.Database, t.unread = t.Database, agentapi.Facts{}
	for _, l := range t.links {
		if (l.spoke || l.withheld) && !l.clientClosed {
			f.Connections = append(f.Connections, l.describe())
		}
	}
	return f
}
