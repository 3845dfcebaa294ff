package logs

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The lines are copied from real servers.
func TestScan(t *testing.T) {
	for name, c := range map[string]struct {
		log   string
		count int
		last  string
	}{
		"nothing": {"", 0, ""},
		"a quiet PostgreSQL": {
			"2026-11-23 20:00:01.000 UTC [1] LOG:  database system is ready to accept connections\n" +
				"2026-11-23 20:00:02,000 INFO: no action. I am (patroni-1), the leader with the lock", 0, "",
		},
		"PostgreSQL starts": {"2026-11-23 20:00:01.000 UTC [45] FATAL:  the database system is starting up", 0, ""},
		"PostgreSQL refuses a login": {
			"2026-11-23 20:00:01.000 UTC [9] FATAL:  password authentication failed for user \"x\"", 1,
			"password authentication failed for user \"x\"",
		},
		"etcd's warning quotes an error": {
			`{"level":"warn","ts":"t","msg":"prober detected unhealthy status","error":"dial tcp: refused"}`, 0, "",
		},
		"etcd's error": {
			`{"level":"error","ts":"t","msg":"failed to publish","error":"timed out"}`, 1, `failed to publish error="timed out"`,
		},
		"the newest counts": {
			`{"level":"ERROR","service":"backend","message":"first"}` + "\n" +
				`{"level":"ERROR","service":"backend","message":"second"}`, 2, "second",
		},
		"a word is no level": {"TERRORS and FATALITY are no errors", 0, ""},
		"broken JSON":        {`{"level":"ERROR","message":`, 1, `{"level":"ERROR","message":`},
		"a long line":        {"ERROR " + strings.Repeat("é", 300), 1, "ERROR " + strings.Repeat("é", 153) + "…"},
	} {
		t.Run(name, func(t *testing.T) {
			count, last := Scan(strings.NewReader(c.log))
			require.Equal(t, c.count, count)
			require.Equal(t, c.last, last)
		})
	}
}

func TestScan_ReportsLongLine(t *testing.T) {
	count, last := Scan(strings.NewReader("fine\n" + strings.Repeat("x", 2<<20) + "\nFATAL: hidden\n"))
	require.Equal(t, 1, count)
	require.Contains(t, last, "longer than 1 MiB")
}

// Escape sequences in an app's log once reached the terminal.
func TestPlain(t *testing.T) {
	for line, want := range map[string]string{
		"\x1b[31mred\x1b[0m text": "red text",
		"\x1b]0;title\x07after":   "after",
		"a\tb\rc\x08":             "a\tbc",
		"\u009b2Jcleared":         "2Jcleared",
		"no change: äöü €":        "no change: äöü €",
	} {
		require.Equal(t, want, Plain(line))
	}
}
