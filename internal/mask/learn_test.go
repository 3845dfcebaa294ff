package mask

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLearn_LeavesWhatReportsHaveByChance(t *testing.T) {
	s := New()
	s.Keep("shop-api-worker")
	for value, learned := range map[string]bool{
		"postgres": false, "Password": false, "app": false, "true": false, "3000": false, "secret": false,
		"86400000": false, "3600s": false, "127.0.0.1": false, "shop-api": false, "/run/secrets/db": false,
		"./keys/a.pem": false, "${TOKEN}": false, "********": false,
		"hunter2": true, "supersecret": true, "1234567890123": true, "/9xK+a1/Qm3zT0pLw8==": true, "shop-api-1": true,
	} {
		s.Learn(value)
		require.Equal(t, learned, s.Contains(value), value)
	}
}

func TestLearn_TakesTheLinesOfAValueByTheSameRule(t *testing.T) {
	s := New()
	s.Learn("postgres\nmarker-line\n")
	require.Equal(t, "postgres ***", s.Text("postgres marker-line"))
}

func TestSecretsIn_FindsTheParts(t *testing.T) {
	for _, c := range [][3]string{
		{"DATABASE_URL", "postgres://shop:marker%401@db/shop", "marker@1"},
		{"DATABASE_DSN", "postgres://shop:marker-1@db/shop", "marker-1"},
		{"ConnectionStrings__Db", "Host=db;Password=marker-1;Port=5432", "marker-1"},
		{"Authorization", "Bearer marker-1", "marker-1"},
		{"Authorization", "Basic ann marker-1", "marker-1"},
		{"Authorization", "Basic YW5uOm1hcmtlci0x", "marker-1"},
		{"Cookie", "theme=dark; session=marker-1", "marker-1"},
		{"SETTINGS", `{"mail": {"password": "marker-1"}}`, "marker-1"},
	} {
		require.Contains(t, SecretsIn(c[0], c[1]), c[2], c[1])
	}
	for _, c := range [][2]string{
		{"PWD", "/srv"}, {"GOPRIVATE", "example.org/shop"}, {"NEXT_PUBLIC_KEY", "a-b-c-d"}, {"PRIVATE_HOST", "db.internal"},
	} {
		require.Empty(t, SecretsIn(c[0], c[1]), c[0])
	}
}

func TestWith_LeavesItsBase(t *testing.T) {
	base := New("marker-base")
	with := base.With("marker-with")
	require.Equal(t, "*** ***", with.Text("marker-base marker-with"))
	require.Equal(t, "*** marker-with", base.Text("marker-base marker-with"))
	require.False(t, with.Contains("marker-base"))
}

func TestApply_MasksACopyOfAllText(t *testing.T) {
	type verdict string
	type report struct {
		Verdict verdict
		Text    string
		Key     string `mask:"-"`
		Known   string `mask:"known"`
		Pairs   [][2]string
		Values  map[string]any
		Next    *report
	}
	const secret = "failed"
	filled := func(text string) *report {
		return &report{
			Verdict: secret, Text: text, Key: secret, Known: text + " password=x", Pairs: [][2]string{{text}}, Next: &report{
				Values: map[string]any{secret: []any{text, 1, nil}},
			},
		}
	}
	original := filled(secret)
	require.Equal(t, filled(Stars), Apply(New(secret), original).Value())
	require.Equal(t, filled(secret), original)
	require.Panics(t, func() { Apply(nil, original) })
}
