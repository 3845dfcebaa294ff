package kube

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/paws360/pawskind/internal/stack/operatorapi"
)

// The client reads the token once, and again after an operator has replaced it.
func TestCallOperator_CachesToken(t *testing.T) {
	token, reads := "first", 0
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch {
		case strings.HasSuffix(request.URL.Path, "/secrets/"+operatorapi.TokenSecret):
			reads++
			_, _ = fmt.Fprintf(
				w,
				`{"kind":"Secret","apiVersion":"v1","data":{"%s":"%s"}}`,
				operatorapi.TokenKey,
				base64.StdEncoding.EncodeToString([]byte(token)),
			)
		case request.Header.Get(operatorapi.TokenHeader) != token:
			w.WriteHeader(http.StatusForbidden)
		default:
			_, _ = fmt.Fprint(w, `{"version":"1.2.3"}`)
		}
	}))
	defer server.Close()
	client, err := NewClient(&rest.Config{Host: server.URL})
	require.NoError(t, err)
	for _, now := range []struct {
		token string
		reads int
	}{{"first", 1}, {"first", 1}, {"second", 2}, {"second", 2}} {
		token = now.token
		version, err := client.OperatorVersion(t.Context())
		require.NoError(t, err)
		require.Equal(t, "1.2.3", version)
		require.Equal(t, now.reads, reads)
	}
}
