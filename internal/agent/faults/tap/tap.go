package tap

import (
	"cmp"
	"crypto/tls"
	"maps"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"
)

// Tap passes connections on to a server.
type Tap struct {
	// Database is postgres or redis.
	Database string
	// Server is the address of the server.
	Server      string
	Dial        func(address string) (net.Conn, error)
	Certificate func() (tls.Certificate, error)
	Now         func() time.Time

	mu      sync.Mutex
	links   []*link
	clients map[string]Totals
	// Until refuseUntil, new connections are reset. Until replicaUntil, they lead to replica.
	refuseUntil, replicaUntil time.Time
	replica                   string
	except                    []string
	aim                       *Aim
	// cuts are all hits, and aimed is the index of the present aim's first one.
	cuts   []Cut
	aimed  int
	closed bool
}

// maxWrites limits the distinct writes of a client. Keys can have parts that Pattern does not take for identifiers.
const maxWrites = 200

// Serve accepts connections until the listener is closed.
func (t *Tap) Serve(listener net.Listener) {
	for {
		client, err := listener.Accept()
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

func (t *Tap) admit(client net.Conn) *link {
	t.mu.Lock()
	defer t.mu.Unlock()
	from, err := netip.ParseAddrPort(client.RemoteAddr().String())
	if err != nil || t.closed || t.Now().Before(t.refuseUntil) {
		return nil
	}
	l := newLink(t, client, from)
	if t.Now().Before(t.replicaUntil) && !slices.Contains(t.except, l.from) {
		l.state, l.address = Demoted, t.replica
	}
	t.links = append(t.links, l)
	return l
}

func (t *Tap) update(l *link, change func(*Totals)) {
	if t.clients == nil {
		t.clients = map[string]Totals{}
	}
	totals := t.clients[l.from]
	change(&totals)
	t.clients[l.from] = totals
}

// count adds a finished request to the totals.
func (t *Tap) count(l *link, r reply) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.update(l, func(totals *Totals) {
		totals.Library = cmp.Or(r.library, totals.Library)
		switch {
		case r.readOnly && l.state == Demoted:
			totals.ReadOnly++
		case !r.failed:
			totals.Answered++
		}
		known, found := totals.Writes[r.committed]
		if r.committed == "" || l.state == Demoted || !found && len(totals.Writes) >= maxWrites {
			return
		}
		if totals.Writes == nil {
			totals.Writes = map[string]Write{}
		}
		totals.Writes[r.committed] = Write{Count: known.Count + 1, Accumulates: r.accumulates}
	})
}

// aims reports whether a write is aimed at. With fire, that counts as a hit.
func (t *Tap) aims(l *link, write string, moment Moment, fire bool) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	a := t.aim
	if a == nil || write == "" || a.Moment != moment || a.Write != "" && a.Write != write ||
		len(a.Clients) > 0 && !slices.Contains(a.Clients, l.from) ||
		slices.ContainsFunc(t.cuts[t.aimed:], func(c Cut) bool { return c.Write == write }) {
		return false
	}
	if fire {
		t.cuts = append(t.cuts, Cut{Client: l.from, Write: write})
	}
	return true
}

func (t *Tap) remove(l *link) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.links = slices.DeleteFunc(t.links, func(other *link) bool { return other == l })
}

// cutAll resets the connections that match. The caller holds the lock.
func (t *Tap) cutAll(which func(*link) bool) {
	t.links = slices.DeleteFunc(t.links, func(l *link) bool {
		if which(l) {
			l.cut()
		}
		return which(l)
	})
}

func all(*link) bool { return true }

// Reset resets all connections, and the new ones during the outage.
func (t *Tap) Reset(outage time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.refuseUntil = t.Now().Add(outage)
	t.cutAll(all)
}

// Demote resets the connections of all clients but the exceptions. Those that they open within the window lead to a
// replica, and stay there.
func (t *Tap) Demote(replica string, window time.Duration, except []string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.replica, t.replicaUntil, t.except = replica, t.Now().Add(window), except
	t.cutAll(func(l *link) bool { return !slices.Contains(except, l.from) })
}

// Silence ends all sessions on the server, and sends their clients nothing any more. It returns the addresses of these
// clients: the caller has to drop the packets to them, or the kernel would still acknowledge theirs.
func (t *Tap) Silence(except []string) (clients []netip.AddrPort) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, l := range t.links {
		if slices.Contains(except, l.from) {
			continue
		}
		l.state = Silent
		l.closeServer()
		clients = append(clients, l.peer)
	}
	return clients
}

// Aim replaces the aim.
func (t *Tap) Aim(aim Aim) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.aim, t.aimed = &aim, len(t.cuts)
}

// Heal ends all faults, and resets the connections that they have left.
func (t *Tap) Heal() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.aim, t.refuseUntil, t.replicaUntil = nil, time.Time{}, time.Time{}
	t.cutAll(func(l *link) bool { return l.state != Live })
}

// Close resets all connections, and those that follow.
func (t *Tap) Close() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.closed = true
	t.cutAll(all)
}

// Facts returns what the tap has seen.
func (t *Tap) Facts() Facts {
	t.mu.Lock()
	defer t.mu.Unlock()
	f := Facts{Clients: map[string]Totals{}, Cuts: slices.Clone(t.cuts)}
	for client, totals := range t.clients {
		totals.Writes = maps.Clone(totals.Writes)
		f.Clients[client] = totals
	}
	for _, l := range t.links {
		if !l.spoke && !l.withheld {
			continue
		}
		c := Connection{Client: l.from, Port: l.peer.Port(), State: l.state}
		l.dialect.describe(&c)
		c.Waiting = c.Waiting || l.withheld
		f.Connections = append(f.Connections, c)
	}
	return f
}
