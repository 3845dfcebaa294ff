package serverimage

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWithEntry_ReplacesTheNameAndTheNumber(t *testing.T) {
	const before = "root:x:0:0::/root:/bin/sh\npostgres:x:70:70::/var/lib/postgresql:/bin/sh\napp:x:10001:0::/:/bin/sh"
	require.Equal(t, "root:x:0:0::/root:/bin/sh\npostgres:x:10001:10001::/tmp:/bin/sh\n",
		withEntry(before, "postgres:x:10001:10001::/tmp:/bin/sh"))
}

func TestWithModules_LoadsEachOnce(t *testing.T) {
	require.Equal(t, [][]string{{"/json.so"}, {"/search.so", "TIMEOUT", "5"}},
		withModules([][]string{{"/json.so"}, {"/search.so"}}, [][]string{{"/search.so", "TIMEOUT", "5"}}))
}

func TestPostgresSettings_QuotesValues(t *testing.T) {
	require.Equal(t, "a.b = 'it''s\\n'\nsearch_path = '\"$user\", vectors'\n",
		PostgresSettings(map[string]string{"search_path": `"$user", vectors`, "a.b": "it's\n"}))
}

func TestFacts_HaveTheNumbersOfAVersion(t *testing.T) {
	require.Equal(t, 19, Facts{Version: "19beta1"}.Major())
	require.Equal(t, 4, Facts{Version: "7.4.1"}.Minor())
	require.Zero(t, Facts{}.Minor())
}

func TestMemberSettings_LetCronRunWithoutALogin(t *testing.T) {
	require.Empty(t, memberSettings(Facts{Libraries: []string{"vector"}}))
	require.Equal(t, "on", memberSettings(Facts{Libraries: []string{"pg_cron"}})["cron.use_background_workers"])
}
