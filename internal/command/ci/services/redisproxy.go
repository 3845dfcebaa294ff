package services

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"
	"time"
)

// redisProxy gives clients access to a keyspace as if it were a server of their own: the keyspace
// is database 0, and any password is accepted. It modifies only commands, so the order of replies
// stays correct.
type redisProxy struct{ space *keyspace }

func (p redisProxy) serve(ctx context.Context, client net.Conn) {
	server, err := p.login(ctx)
	if err != nil {
		_, _ = fmt.Fprintf(client, "-ERR %s\r\n", strings.Join(strings.Fields(err.Error()), " "))
		return
	}
	relay(client, server, func() {
		for in := bufio.NewReader(client); ; {
			command, err := decode(in)
			if err == nil && len(command) > 0 { // otherwise an empty line
				_, err = server.Write(encode(p.rewrite(command)))
			}
			if err != nil {
				return
			}
		}
	})
}

// login connects as the keyspace's user.
func (p redisProxy) login(ctx context.Context) (net.Conn, error) {
	dialer := &net.Dialer{Timeout: 5 * time.Second}
	dial := dialer.DialContext
	if config := p.space.env.RedisTLS; config != nil {
		dial = (&tls.Dialer{NetDialer: dialer, Config: config}).DialContext
	}
	server, err := dial(ctx, "tcp", p.space.env.Redis)
	if err != nil {
		return nil, err
	}
	answers := bufio.NewReader(server) // it reads nothing ahead: Redis only answers
	for _, command := range [][]string{{"AUTH"}, {"SELECT", "0"}} {
		answer := ""
		if _, err = server.Write(encode(p.rewrite(command))); err == nil {
			answer, err = answers.ReadString('\n')
		}
		if err == nil && !strings.HasPrefix(answer, "+") {
			err = errors.New(strings.TrimSpace(strings.TrimPrefix(answer, "-")))
		}
		if err != nil {
			_ = server.Close()
			return nil, fmt.Errorf("log in to Redis: %w", err)
		}
	}
	return server, nil
}

// rewrite adapts a command to the keyspace's user and database.
func (p redisProxy) rewrite(command []string) []string {
	switch strings.ToUpper(command[0]) {
	case "AUTH":
		return []string{"AUTH", p.space.user, p.space.password}
	case "HELLO":
		for i := range command {
			if strings.EqualFold(command[i], "AUTH") && i+2 < len(command) {
				command[i+1], command[i+2] = p.space.user, p.space.password
			}
		}
	case "SELECT":
		if len(command) == 2 && command[1] == "0" {
			return []string{"SELECT", strconv.Itoa(p.space.number)}
		}
	case "FLUSHALL":
		command[0] = "FLUSHDB"
	}
	return command
}

// Redis's own limits for commands.
const (
	maxArguments  = 1 << 20
	maxBulkLength = 512 << 20
)

// decode reads one command: an array of bulk strings, or a line of words. Source: Redis, "Redis
// serialization protocol specification".
func decode(in *bufio.Reader) ([]string, error) {
	if first, _ := in.Peek(1); string(first) != "*" {
		line, err := in.ReadString('\n')
		return strings.Fields(line), err
	}
	count, err := readLength(in, '*', maxArguments)
	if err != nil {
		return nil, err
	}
	var command []string
	for range count {
		size, err := readLength(in, '$', maxBulkLength)
		if err != nil {
			return nil, err
		}
		var content strings.Builder
		if _, err := io.CopyN(&content, in, int64(size)+2); err != nil {
			return nil, err
		}
		command = append(command, content.String()[:size])
	}
	return command, nil
}

// readLength reads the line that begins an array or a bulk string.
func readLength(in *bufio.Reader, kind byte, most int) (int, error) {
	line, err := in.ReadString('\n')
	if err != nil {
		return 0, err
	}
	n, err := strconv.Atoi(strings.TrimRight(line[1:], "\r\n"))
	if err != nil || line[0] != kind || n < 0 || n > most {
		return 0, fmt.Errorf("expected %c and a length, got %q", kind, line)
	}
	return n, nil
}

func encode(command []string) []byte {
	b := fmt.Appendf(nil, "*%d\r\n", len(command))
	for _, argument := range command {
		b = fmt.Appendf(b, "$%d\r\n%s\r\n", len(argument), argument)
	}
	return b
}
