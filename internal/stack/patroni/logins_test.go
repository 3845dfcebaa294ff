package patroni

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

// pencil is PostgreSQL's verifier of the password in RFC 7677's example.
const pencil = "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==" +
	"$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU="

func TestVerifier(t *testing.T) {
	salt, iterations, err := saltOf(pencil)
	require.NoError(t, err)
	made, err := verifier("pencil", salt, iterations)
	require.NoError(t, err)
	require.Equal(t, pencil, made)
	require.True(t, matches(pencil, "pencil"))
	for _, stored := range []string{
		"", "md5abc", "SCRAM-SHA-256$", "SCRAM-SHA-256$x:y$z:w",
		"SCRAM-SHA-256$99999999:W22ZaJ0SNY7soEsUEjb6gQ==$a:b",
	} {
		require.False(t, matches(stored, "pencil"), stored)
	}
	require.False(t, matches(pencil, "pen"))
	first, err := newVerifier("pencil")
	require.NoError(t, err)
	second, err := newVerifier("pencil")
	require.NoError(t, err)
	require.NotEqual(t, first, second, "each has its own salt")
	require.True(t, matches(first, "pencil"))
}

func TestLoginStatements(t *testing.T) {
	got, err := loginStatements(AppLogin("paws360", "x"), false, pencil)
	require.NoError(t, err)
	require.Equal(t, []string{`ALTER ROLE "paws360" LOGIN PASSWORD '` + pencil + `'`}, got)

	got, err = loginStatements(AppLogin("paws360_b", "x"), true, pencil)
	require.NoError(t, err)
	require.Equal(t, []string{
		`CREATE ROLE "paws360_b"`,
		`GRANT "paws360" TO "paws360_b"`,
		`ALTER ROLE "paws360_b" SET role TO "paws360"`,
		`ALTER ROLE "paws360_b" LOGIN PASSWORD '` + pencil + `'`,
	}, got)
}

// Neither a name nor a verifier can end its quotes.
func FuzzLoginStatements(f *testing.F) {
	f.Add(`a"; DROP ROLE postgres; --`, `SCRAM-SHA-256$1:a$b:c'; DROP ROLE postgres; --`)
	f.Fuzz(func(t *testing.T, role, verifier string) {
		statements, err := loginStatements(Login{Role: role}, false, verifier)
		if err != nil {
			return
		}
		require.Len(t, statements, 1)
		require.NotContains(t, verifier, "'")
		require.Equal(t, "ALTER ROLE "+name(role)+" LOGIN PASSWORD '"+verifier+"'", statements[0])
	})
}

func TestCall_TriesThePreviousPassword(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); password != "old" {
			w.WriteHeader(http.StatusUnauthorized)
		}
	}))
	defer server.Close()
	p := NewProber()
	p.URL = func(string, string) string { return server.URL }
	require.NoError(t, p.Wake(context.Background(), "paws", "patroni-1", []string{"new", "old"}))
	require.ErrorContains(t, p.Wake(context.Background(), "paws", "patroni-1", []string{"new"}), "401")
}
