package resp

import (
	"bufio"
	"context"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// server answers commands until it should close the connection, which an empty answer means.
func server(t *testing.T, answer func(command string) string) Server {
	t.Helper()
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go func() {
				defer func() { _ = conn.Close() }()
				reader := bufio.NewReader(conn)
				for {
					command, err := read(reader)
					text := ""
					if err == nil {
						text = answer(strings.Join(Strings(command), " "))
					}
					if text == "" {
						return
					}
					_, _ = conn.Write([]byte(text))
				}
			}()
		}
	}()
	return Server{
		Address: listener.Addr().String(), User: "operator", Timeout: time.Minute,
		Passwords: func() []string { return []string{"now", "soon"} },
	}
}

func TestDo_TriesThePasswordsOfARotation(t *testing.T) {
	var seen []string
	client := NewClient(server(t, func(command string) string {
		seen = append(seen, command)
		switch command {
		case "AUTH operator now":
			return "-WRONGPASS invalid username-password pair\r\n"
		case "get x":
			return "*4\r\n$3\r\na b\r\n:7\r\n$-1\r\n*1\r\n+c\r\n"
		}
		return "+OK\r\n"
	}))
	defer client.Close()
	answer, err := client.Do(t.Context(), "get", "x")
	require.NoError(t, err)
	require.Equal(t, []any{"a b", int64(7), nil, []any{"c"}}, answer)
	require.Equal(t, []string{"AUTH operator now", "AUTH operator soon", "get x"}, seen)
}

func TestDo_ReturnsErrorsOfTheServer(t *testing.T) {
	client := NewClient(server(t, func(command string) string {
		if strings.HasPrefix(command, "AUTH") {
			return "+OK\r\n"
		}
		return "-NOGOODSLAVE No suitable replica to promote\r\n"
	}))
	defer client.Close()
	_, err := client.Do(t.Context(), "sentinel", "failover", "mymaster")
	require.Equal(t, Error("NOGOODSLAVE No suitable replica to promote"), err)
	require.False(t, Refused(err))
}

// A replica closes its connections when it is promoted.
func TestDo_ConnectsAgainIfTheServerClosedTheConnection(t *testing.T) {
	closes := false
	client := NewClient(server(t, func(string) string {
		if closes {
			closes = false
			return ""
		}
		return "+OK\r\n"
	}))
	defer client.Close()
	_, err := client.Do(t.Context(), "ping")
	require.NoError(t, err)
	closes = true
	_, err = client.Do(t.Context(), "ping")
	require.NoError(t, err)
}

func TestDo_IgnoresALateAnswer(t *testing.T) {
	late := make(chan struct{})
	client := NewClient(server(t, func(command string) string {
		if command == "slow" {
			<-late
		}
		return "+" + command + "\r\n"
	}))
	defer client.Close()
	_, err := client.Do(t.Context(), "first")
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	_, err = client.Do(ctx, "slow")
	require.ErrorIs(t, err, os.ErrDeadlineExceeded)
	close(late)
	answer, err := client.Do(t.Context(), "next")
	require.NoError(t, err)
	require.Equal(t, "next", answer)
}

func TestSubscribe(t *testing.T) {
	client := NewClient(server(t, func(command string) string {
		if command != "SUBSCRIBE +switch-master" {
			return "+OK\r\n"
		}
		return "*3\r\n$9\r\nsubscribe\r\n$14\r\n+switch-master\r\n:1\r\n" +
			"*3\r\n$7\r\nmessage\r\n$14\r\n+switch-master\r\n$5\r\nhello\r\nend\r\n"
	}))
	var messages []string
	err := client.Subscribe(t.Context(), func(channel, message string) { messages = append(messages, channel, message) },
		"+switch-master")
	require.Error(t, err)
	require.Equal(t, []string{"+switch-master", "hello"}, messages)
}

func FuzzRead(f *testing.F) {
	for _, seed := range []string{
		"+OK\r\n", "$3\r\nabc\r\n", "*2\r\n:1\r\n$-1\r\n", "*-1\r\n", "$99999999999\r\n", "*1\r\n*1\r\n",
		":\r\n", "\r\n",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(_ *testing.T, text string) { _, _ = read(bufio.NewReader(strings.NewReader(text))) })
}
