// Package resp sends commands to Redis servers and Sentinels with their protocol, RESP 2. It is made for the members'
// pods, where the start of a larger client takes longer than an answer.
package resp

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Server is a server or a Sentinel, and how to log in.
type Server struct {
	Address, User string
	// Passwords returns the passwords to try in turn. If it is nil, the client does not log in.
	Passwords func() []string
	// TLS is nil if the server uses no TLS.
	TLS *tls.Config
	// Timeout limits a connection attempt, and the wait for each answer.
	Timeout time.Duration
}

// Error is an error that the server answers.
type Error string

func (e Error) Error() string { return string(e) }

// Refused reports whether the server rejected the login.
func Refused(err error) bool {
	var answer Error
	return errors.As(err, &answer) &&
		(strings.HasPrefix(string(answer), "WRONGPASS") || strings.HasPrefix(string(answer), "NOAUTH"))
}

// Client keeps one connection to a server.
type Client struct {
	server Server
	mu     sync.Mutex
	conn   net.Conn
	reader *bufio.Reader
}

// NewClient returns a client that connects with its first command.
func NewClient(server Server) *Client { return &Client{server: server} }

// Do sends a command and returns the answer: a string, an int64, nil, or a []any of these. Errors of the server have
// the type Error. If the server has closed the kept connection, as a replica does when it is promoted, Do connects
// again.
func (c *Client) Do(ctx context.Context, command ...string) (any, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	kept := c.conn != nil
	answer, err := c.exchange(ctx, command)
	var refusal Error
	if kept && err != nil && !errors.As(err, &refusal) && !errors.Is(err, os.ErrDeadlineExceeded) && ctx.Err() == nil {
		answer, err = c.exchange(ctx, command)
	}
	return answer, err
}

// Close closes the connection.
func (c *Client) Close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.close()
}

func (c *Client) close() {
	if c.conn != nil {
		_ = c.conn.Close()
		c.conn = nil
	}
}

func (c *Client) exchange(ctx context.Context, command []string) (any, error) {
	if c.conn == nil {
		if err := c.connect(ctx); err != nil {
			return nil, err
		}
	}
	answer, err := c.send(ctx, command)
	var refusal Error
	if err != nil && !errors.As(err, &refusal) {
		c.close() // a late answer must not be taken for the next one
	}
	return answer, err
}

// connect connects and logs in.
func (c *Client) connect(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, c.server.Timeout)
	defer cancel()
	conn, err := (&net.Dialer{}).DialContext(ctx, "tcp", c.server.Address)
	if err != nil {
		return err
	}
	if c.server.TLS != nil {
		secured := tls.Client(conn, c.server.TLS)
		if err := secured.HandshakeContext(ctx); err != nil {
			_ = conn.Close()
			return err
		}
		conn = secured
	}
	c.conn, c.reader = conn, bufio.NewReaderSize(conn, 1024)
	if c.server.Passwords == nil {
		return nil
	}
	err = errors.New("there is no password for " + c.server.User)
	for _, password := range c.server.Passwords() {
		if _, err = c.send(ctx, []string{"AUTH", c.server.User, password}); !Refused(err) {
			break
		}
	}
	if err != nil {
		c.close()
	}
	return err
}

func (c *Client) send(ctx context.Context, command []string) (any, error) {
	deadline := time.Now().Add(c.server.Timeout)
	if limit, ok := ctx.Deadline(); ok && limit.Before(deadline) {
		deadline = limit
	}
	if err := c.conn.SetDeadline(deadline); err != nil {
		return nil, err
	}
	if _, err := c.conn.Write(encode(command)); err != nil {
		return nil, err
	}
	return read(c.reader)
}

// Subscribe calls received for each message of the channels. It returns when the connection ends.
func (c *Client) Subscribe(ctx context.Context, received func(channel, message string), channels ...string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	defer c.close()
	if _, err := c.exchange(ctx, append([]string{"SUBSCRIBE"}, channels...)); err != nil {
		return err
	}
	if err := c.conn.SetDeadline(time.Time{}); err != nil {
		return err
	}
	for {
		answer, err := read(c.reader)
		if err != nil {
			return err
		}
		if words := Strings(answer); len(words) == 3 && words[0] == "message" {
			received(words[1], words[2])
		}
	}
}

func encode(command []string) []byte {
	text := fmt.Appendf(nil, "*%d\r\n", len(command))
	for _, word := range command {
		text = fmt.Appendf(text, "$%d\r\n%s\r\n", len(word), word)
	}
	return text
}

// largest is the size of the largest answer, or part of one, that is read.
const largest = 1 << 20

func read(r *bufio.Reader) (any, error) {
	line, err := r.ReadString('\n')
	if err != nil {
		return nil, err
	}
	line = strings.TrimRight(line, "\r\n")
	if line == "" {
		return nil, errors.New("the answer is no RESP")
	}
	kind, rest := line[0], line[1:]
	switch kind {
	case '+':
		return rest, nil
	case '-':
		return nil, Error(rest)
	}
	number, err := strconv.ParseInt(rest, 10, 64)
	if err != nil || kind != ':' && number > largest {
		return nil, errors.New("the answer is no RESP")
	}
	switch {
	case kind == ':':
		return number, nil
	case number < 0:
		return nil, nil
	case kind == '$':
		text := make([]byte, number+2)
		if _, err := io.ReadFull(r, text); err != nil {
			return nil, err
		}
		return string(text[:number]), nil
	case kind == '*':
		return readArray(r, number)
	}
	return nil, errors.New("the answer is no RESP")
}

func readArray(r *bufio.Reader, length int64) (any, error) {
	var list []any
	for range length {
		item, err := read(r)
		var refusal Error
		if err != nil && !errors.As(err, &refusal) {
			return nil, err
		}
		list = append(list, item)
	}
	return list, nil
}

// Strings returns the elements of an array as text.
func Strings(answer any) []string {
	items, _ := answer.([]any)
	var list []string
	for _, item := range items {
		list = append(list, fmt.Sprint(item))
	}
	return list
}
