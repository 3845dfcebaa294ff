package forward

import (
	"context"
	"encoding/gob"
	"errors"
	"io"
	"net"
	"slices"
	"sync"
	"time"

	"github.com/paws360/pawskind/internal/accept"
	"github.com/paws360/pawskind/internal/stack/forwardapi"
)

// CopiesSocket is where `toolbox forward` offers copies of its traffic. It is an abstract socket, so only programs in
// the same container reach it.
const CopiesSocket = "@pawskind-copies"

// copyTimeout is how long a reader of copies may hold the traffic up. It is dropped after that.
const copyTimeout = 10 * time.Second

// Copies sends the traffic of some ports to one reader at a time. Without a reader, nothing is copied or kept.
type Copies struct {
	mu     sync.Mutex
	count  int
	open   map[int]connection
	reader net.Conn
	out    *gob.Encoder
	ports  []int
}

type connection struct {
	port  int
	close func()
}

// Serve accepts readers until the listener is closed. A reader sends its ports, and then gets chunks.
func (c *Copies) Serve(listener net.Listener) {
	for {
		reader, err := accept.Next(listener)
		if err != nil {
			return
		}
		var ports []int
		if gob.NewDecoder(reader).Decode(&ports) == nil {
			c.attach(reader, ports)
			_, _ = io.Copy(io.Discard, reader) // until it ends
		}
		c.mu.Lock()
		c.detach()
		c.mu.Unlock()
		_ = reader.Close()
	}
}

// attach closes the open connections of some ports, because a copy has to begin with the first byte.
func (c *Copies) attach(reader net.Conn, ports []int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.reader, c.out, c.ports = reader, gob.NewEncoder(reader), ports
	for number, open := range c.open {
		if slices.Contains(ports, open.port) {
			open.close()
			delete(c.open, number)
		}
	}
	c.write(forwardapi.Chunk{})
}

func (c *Copies) detach() {
	if c.reader != nil {
		_ = c.reader.Close()
	}
	c.reader, c.out, c.ports = nil, nil, nil
}

func (c *Copies) write(chunk forwardapi.Chunk) {
	if c.reader.SetWriteDeadline(time.Now().Add(copyTimeout)) != nil || c.out.Encode(chunk) != nil {
		c.detach()
	}
}

func (c *Copies) send(chunk forwardapi.Chunk) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, open := c.open[chunk.Connection]; open && slices.Contains(c.ports, chunk.Port) {
		c.write(chunk)
	}
}

// exchange forwards a connection, and copies it if its port has a reader.
func (c *Copies) exchange(client, server net.Conn) {
	port := client.LocalAddr().(*net.TCPAddr).Port
	c.mu.Lock()
	if c.open == nil {
		c.open = map[int]connection{}
	}
	c.count++
	chunk := forwardapi.Chunk{Connection: c.count, Port: port}
	c.open[c.count] = connection{port, func() { _, _ = client.Close(), server.Close() }}
	wanted := slices.Contains(c.ports, port)
	c.mu.Unlock()

	var requests, answers io.Reader = client, server
	if wanted {
		requests = io.TeeReader(client, copier{c, chunk})
		answers = io.TeeReader(server, copier{c, forwardapi.Chunk{Connection: chunk.Connection, Port: port, Answer: true}})
	}
	var both sync.WaitGroup
	both.Go(func() { pass(server, requests) })
	both.Go(func() { pass(client, answers) })
	both.Wait()
	c.send(chunk)
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.open, chunk.Connection)
}

// pass copies one direction of a connection, and passes its end on.
func pass(to net.Conn, from io.Reader) {
	_, _ = io.Copy(to, from)
	if tcp, is := to.(*net.TCPConn); is {
		_ = tcp.CloseWrite()
	}
}

// copier writes one direction of a connection as chunks.
type copier struct {
	copies *Copies
	chunk  forwardapi.Chunk
}

func (c copier) Write(data []byte) (int, error) {
	c.chunk.Data = data
	c.copies.send(c.chunk)
	return len(data), nil
}

// PassCopies asks a forwarder for the traffic of some ports, and writes it to out until the context ends.
func PassCopies(ctx context.Context, forwarder *net.UnixConn, ports []int, out io.Writer) error {
	defer context.AfterFunc(ctx, func() { _ = forwarder.CloseWrite() })() // its last chunks still arrive
	err := gob.NewEncoder(forwarder).Encode(ports)
	if err == nil {
		_, err = io.Copy(out, forwarder)
	}
	switch {
	case ctx.Err() != nil:
		return nil //nolint:nilerr // that is its usual end
	case err == nil:
		return errors.New("the forwarder has stopped copying")
	}
	return err
}
