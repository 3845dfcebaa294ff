package tap

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/jackc/pgx/v5/pgproto3"
)

// postgres follows a connection after its startup message. Source: PostgreSQL, "Message Flow".
type postgres struct {
	mu                sync.Mutex
	prepared, portals map[string][]statement
	// inBlock is set between BEGIN and COMMIT, as the client has sent them.
	inBlock bool
	open    transaction
	// next is the batch that the client is sending, and sent are those without their ReadyForQuery.
	next batch
	sent []batch
	// changed is set if a statement of the server's present transaction has changed rows.
	changed   bool
	listening map[string]bool
	backend   uint32
}

// batch is what the client sends until a Sync, or a simple query.
type batch struct {
	begun            bool
	commits          transaction
	channels         []statement
	failed, readOnly bool
}

func newPostgres() *postgres {
	return &postgres{
		prepared: map[string][]statement{}, portals: map[string][]statement{}, listening: map[string]bool{},
		sent: []batch{{}}, // the login ends with a ReadyForQuery, too
	}
}

func readMessage(s *stream) (kind byte, body []byte, err error) {
	header, err := s.take(5)
	if err != nil {
		return 0, nil, err
	}
	size := int(int32(binary.BigEndian.Uint32(header[1:]))) - 4
	if size < 0 {
		return 0, nil, errors.New("read a message of PostgreSQL: invalid length")
	}
	body, err = s.take(size)
	return header[0], body, err
}

// texts returns the first two strings of a message. Unlike pgproto3, it accepts one of which only the start was kept.
func texts(body []byte) (first, second string) {
	a, rest, _ := bytes.Cut(body, []byte{0})
	b, _, _ := bytes.Cut(rest, []byte{0})
	return string(a), string(b)
}

func (p *postgres) readRequest(s *stream) (string, error) {
	kind, body, err := readMessage(s)
	if err != nil {
		return "", err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	switch kind {
	case 'P':
		name, query := texts(body)
		p.prepared[name], p.next.begun = parseSQL(query), true
	case 'B':
		portal, name := texts(body)
		p.portals[portal], p.next.begun = p.prepared[name], true
	case 'C':
		var closing pgproto3.Close
		if closing.Decode(body) == nil && closing.ObjectType == 'S' {
			delete(p.prepared, closing.Name)
		} else {
			delete(p.portals, closing.Name)
		}
	case 'E':
		portal, _ := texts(body)
		return p.execute(p.portals[portal]), nil
	case 'Q':
		query, _ := texts(body)
		explicit := p.execute(parseSQL(query))
		return explicit + p.sync(), nil
	case 'S', 'F':
		return p.sync(), nil
	}
	return "", nil
}

// execute notes statements, and returns the write that a COMMIT among them commits.
func (p *postgres) execute(list []statement) (commits string) {
	for _, s := range list {
		p.open.add(s.writes, s.accumulates)
		switch {
		case s.begins:
			p.inBlock = true
		case s.commits:
			p.inBlock, commits = false, p.commit()
		case s.rollsBack:
			p.inBlock, p.open = false, transaction{}
		case s.listen != "" || s.unlisten != "":
			p.next.channels = append(p.next.channels, s)
		}
	}
	return commits
}

func (p *postgres) commit() string {
	name := p.open.name()
	p.next.commits.add(p.open.writes, p.open.accumulates)
	p.open = transaction{}
	return name
}

// sync ends a batch. Outside of a block, that commits its writes.
func (p *postgres) sync() (commits string) {
	if !p.inBlock {
		commits = p.commit()
	}
	p.sent, p.next = append(p.sent, p.next), batch{}
	return commits
}

func (p *postgres) readReply(s *stream) (reply, error) {
	kind, body, err := readMessage(s)
	if err != nil {
		return reply{}, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	current := &p.next
	if len(p.sent) > 0 {
		current = &p.sent[0]
	}
	switch kind {
	case 'K':
		var key pgproto3.BackendKeyData
		if key.Decode(body) == nil {
			p.backend = key.ProcessID
		}
	case 'E':
		var failure pgproto3.ErrorResponse
		current.failed, current.readOnly = true, failure.Decode(body) == nil && failure.Code == "25006"
	case 'C':
		tag, _ := texts(body)
		p.changed = tag != "ROLLBACK" && (p.changed || changes(tag))
		current.failed = current.failed || tag == "ROLLBACK" && current.commits.name() != ""
		if len(p.sent) > 0 {
			return reply{announces: current.commits.name()}, nil
		}
	case 'Z':
		return p.ready(len(body) > 0 && body[0] == 'I'), nil
	}
	return reply{}, nil
}

// changes reports whether a command tag can stand for changed rows. WITH … INSERT has the tag of a SELECT.
func changes(tag string) bool {
	verb, _, _ := strings.Cut(tag, " ")
	return !strings.HasSuffix(tag, " 0") &&
		slices.Contains([]string{"INSERT", "UPDATE", "DELETE", "MERGE", "COPY", "CALL", "SELECT"}, verb)
}

// ready ends the oldest batch.
func (p *postgres) ready(idle bool) reply {
	if len(p.sent) == 0 {
		return reply{}
	}
	done := p.sent[0]
	p.sent = p.sent[1:]
	r := reply{done: true, failed: done.failed, readOnly: done.readOnly}
	if !done.failed && p.changed {
		r.committed, r.accumulates = done.commits.name(), done.commits.accumulates
	}
	p.changed = p.changed && !idle
	for _, s := range done.channels {
		switch {
		case done.failed:
		case s.listen != "":
			p.listening["LISTEN "+Pattern(s.listen)] = true
		case s.unlisten == "*":
			clear(p.listening)
		default:
			delete(p.listening, "LISTEN "+Pattern(s.unlisten))
		}
	}
	if len(p.sent) == 0 && !p.next.begun { // the server knows best, also about statements that were not understood
		p.inBlock = !idle
	}
	return r
}

func (p *postgres) describe(c *Connection) {
	p.mu.Lock()
	defer p.mu.Unlock()
	c.Waiting, c.Backend = len(p.sent) > 0 || p.next.begun, p.backend
	c.Duties = slices.Sorted(maps.Keys(p.listening))
}
