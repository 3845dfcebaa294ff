package cli

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/stack/logs"
)

func TestPrinter(t *testing.T) {
	at := time.Date(2026, 1, 2, 3, 4, 5, 123e6, time.Local)
	entries := []logs.Entry{
		{Pod: "etcd-1", Record: logs.Record{Time: at, Level: logs.Warn, Message: "slow"}},
		{Pod: "patroni-1", Record: logs.Record{Time: at, Message: "boom\n\tat A.b\x1b[2J"}},
		{Pod: "manager", Record: logs.Record{Time: at, Event: "LeaderElected", Message: "patroni-2 leads PostgreSQL"}},
	}
	var out bytes.Buffer
	ui := &UI{Out: &out}
	p := ui.newPrinter(entries)
	for _, entry := range entries {
		require.NoError(t, p.print(entry, false))
	}
	require.Equal(t, `2026-01-02
[etcd-1   ] 03:04:05.123 WARN  slow
[patroni-1] 03:04:05.123       boom
[patroni-1] 03:04:05.123       	at A.b
== LeaderElected 03:04:05.123 patroni-2 leads PostgreSQL
`, out.String())
	out.Reset()
	ui.Format = JSON
	require.NoError(t, p.print(entries[0], false))
	require.JSONEq(t, `{"time":"`+at.UTC().Format(time.RFC3339Nano)+`","level":"warn","service":"",
		"pod":"etcd-1","container":"","message":"slow"}`, out.String())
}
