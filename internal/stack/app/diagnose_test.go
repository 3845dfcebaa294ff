package app

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/logs"
)

var (
	now  = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	shop = v1alpha1.AppSpec{Name: "shop", Port: 8080, User: 1000}
)

// logged returns the messages of a log that was written at once.
func logged(ago time.Duration, text string) []logs.Record {
	var lines []logs.Line
	for line := range strings.Lines(text) {
		lines = append(lines, logs.Line{Time: now.Add(-ago), Text: strings.TrimRight(line, "\n")})
	}
	records, _ := logs.Messages(lines)
	return records
}

func TestDiagnose_FindsCausesOutsideTheLog(t *testing.T) {
	for name, c := range map[string]struct {
		symptoms Symptoms
		want     string
	}{
		"another port": {
			Symptoms{Listening: []int{8086}},
			"it listens on port 8086, but port is 8080: set port: 8086 for shop in pawskind.yaml",
		},
		"another port besides the debugger's": {
			Symptoms{Listening: []int{5005, 8086}},
			"it listens on port 8086, but port is 8080: set port: 8086 for shop in pawskind.yaml",
		},
		"loopback only": {
			Symptoms{Listening: []int{9000}, Loopback: []int{8080}},
			"it listens on port 8080 of 127.0.0.1 only: let it listen on 0.0.0.0",
		},
		"out of memory": {
			Symptoms{Killed: true}, "it needs more memory than its limit: raise memory of shop in pawskind.yaml",
		},
	} {
		t.Run(name, func(t *testing.T) {
			found := Diagnose(shop, c.symptoms)
			require.Len(t, found, 1)
			require.Equal(t, c.want, found[0].String())
		})
	}
	healthy := Symptoms{Listening: []int{8080}, Log: logged(0, "Started ShopApplication in 3.2 seconds")}
	require.Empty(t, Diagnose(shop, healthy))
	starting := Symptoms{Listening: []int{9229}, Log: logged(0, "Debugger listening on ws://0.0.0.0:9229")}
	require.Empty(t, Diagnose(shop, starting))
	worker := Symptoms{Ready: true, Listening: []int{9090}}
	require.Empty(t, Diagnose(shop, worker), "a ready app has the right port")
}

func TestDiagnose_OfAReadyAppLeavesOutErrorsThatHaveEnded(t *testing.T) {
	const refused, table = "Error: connect ECONNREFUSED 10.96.0.7:5432", `error: relation "users" does not exist`
	for name, c := range map[string]struct {
		log  []logs.Record
		want string
	}{
		"a recent refusal": {
			append(logged(10*time.Second, refused), logged(0, "GET /health 200")...), "PostgreSQL does not accept connections",
		},
		"a refusal before minutes of work": {append(logged(5*time.Minute, refused), logged(0, "GET /health 200")...), ""},
		"a refusal and nothing else since": {
			append(logged(5*time.Minute, refused), logged(5*time.Minute, "GET / 500")...),
			"PostgreSQL does not accept connections",
		},
		"a missing table before minutes of work": {
			append(logged(5*time.Minute, table), logged(0, "GET /health 200")...), "the table users does not exist",
		},
		"an error at level info": {logged(0, `2026-01-01 11:59:00,000 INFO relation "users" does not exist`), ""},
	} {
		t.Run(name, func(t *testing.T) {
			found := Diagnose(shop, Symptoms{Ready: true, Now: now, Log: c.log})
			if c.want == "" {
				require.Empty(t, found)
				return
			}
			require.Len(t, found, 1)
			require.Equal(t, c.want, found[0].Cause)
		})
	}
	old := append(logged(5*time.Minute, refused), logged(0, "exiting")...)
	require.Len(t, Diagnose(shop, Symptoms{Now: now, Log: old}), 1, "an app that is not ready has not recovered")
	require.Empty(t, Diagnose(shop, Symptoms{Now: now, Log: old, Check: "HTTP/1.1 404 Not Found"}), "but this one answers")
}

func TestDiagnose_ShowsTheNewestMessageWithoutPasswords(t *testing.T) {
	log := append(logged(time.Minute, `relation "users" does not exist`),
		logged(time.Second, "\x1b[31mpostgres://app:s3cr:et@x@db/shop?password=hunter2\x1b[0m: "+
			`relation "users" does not exist `+strings.Repeat("at next ", 100))...)
	found := Diagnose(shop, Symptoms{Ready: true, Now: now, Log: log})
	require.Len(t, found, 1)
	require.Equal(t, 2, found[0].Count)
	require.Equal(t, now.Add(-time.Second), found[0].Last)
	require.Contains(t, found[0].Evidence, `postgres://app:***@db/shop?password=*** relation "users" does not exist`)
	require.LessOrEqual(t, len(found[0].Evidence), 200)
	require.NotContains(t, found[0].Evidence, "\x1b")
}

func TestMerge_AddsUpTheMessagesOfSeveralPods(t *testing.T) {
	first := []Finding{{Cause: "a", Evidence: "new", Count: 2, Last: now}}
	second := []Finding{{Cause: "a", Evidence: "old", Count: 1, Last: now.Add(-time.Minute)}, {Cause: "b"}}
	require.Equal(t, []Finding{{Cause: "a", Evidence: "new", Count: 3, Last: now}, {Cause: "b"}}, Merge(first, second))
}

func TestDiagnose_NamesTheMemoryOfAnAppThatRunsAgain(t *testing.T) {
	found := Diagnose(v1alpha1.AppSpec{Name: "api"}, Symptoms{Ready: true, Killed: true})
	require.Len(t, found, 1)
	require.Contains(t, found[0].Remedy, "raise memory of api")
}
