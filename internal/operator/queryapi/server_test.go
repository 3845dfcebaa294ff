package queryapi

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/operatorapi"
)

// failing is a reader that always returns an error.
type failing struct {
	client.Reader
	err error
}

func (f failing) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return f.err
}

// present is a reader that finds every object, without content.
type present struct{ client.Reader }

func (present) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return nil
}

func right(context.Context) (string, error) { return "right", nil }

// A request without the token is rejected before anything is read.
func TestServer_RequiresTheToken(t *testing.T) {
	s := &Server{
		Reader:   failing{err: apierrors.NewNotFound(schema.GroupResource{Resource: "pawsenvironments"}, "demo")},
		Observer: observer.New(nil, nil),
		Token:    right,
	}
	for token, code := range map[string]int{"": 403, "wrong": 403, "right": 404} {
		for method, what := range map[string]string{"GET": "health", "POST": "actions/switchover"} {
			recorder := httptest.NewRecorder()
			request := httptest.NewRequest(method, "/v1/namespaces/paws/environments/demo/"+what, http.NoBody)
			request.Header.Set(operatorapi.TokenHeader, token)
			s.handler().ServeHTTP(recorder, request)
			require.Equal(t, code, recorder.Code, "%s with %q", what, token)
		}
	}
}

// Repeated requests with a wrong token must not read the Secret each time. A replaced token is no longer valid as
// soon as the new one was read.
func TestIsValid_CachesTheToken(t *testing.T) {
	token, reads := "first", 0
	s := &Server{Token: func(context.Context) (string, error) { reads++; return token, nil }}
	valid := func(offered string) bool {
		yes, err := s.isValid(t.Context(), offered)
		require.NoError(t, err)
		return yes
	}
	for range 5 {
		require.True(t, valid("first"))
	}
	require.Equal(t, 1, reads)
	token = "second"
	for range 5 {
		require.False(t, valid("second"), "guesses must not read the Secret each time")
	}
	require.Equal(t, 1, reads)
	s.read = time.Now().Add(-invalidTokenCache)
	require.True(t, valid("second"))
	require.False(t, valid("first"))
	s.read = time.Now().Add(-validTokenCache)
	token = "third"
	require.False(t, valid("second"), "after a while the Secret is read again in any case")
}

// A failover can take as long as the lease of a frozen leader. A timeout of the request is no refusal.
func TestActionResult(t *testing.T) {
	late := fmt.Errorf("request /failover from patroni-1: %w", &url.Error{Op: "Post", Err: context.DeadlineExceeded})
	for _, c := range []struct {
		err    error
		status int
		body   operatorapi.ActionAnswer
	}{
		{nil, http.StatusOK, operatorapi.ActionAnswer{Leader: "patroni-2"}},
		{late, http.StatusAccepted, operatorapi.ActionAnswer{Leader: "patroni-2"}},
		{errors.New("patroni-1 refuses"), http.StatusBadGateway, operatorapi.ActionAnswer{Error: "patroni-1 refuses"}},
	} {
		status, body := actionResult("patroni-2", c.err)
		require.Equal(t, c.status, status)
		require.Equal(t, c.body, body)
	}
}

func TestServer_Answers(t *testing.T) {
	missing := apierrors.NewNotFound(schema.GroupResource{Resource: "pawsenvironments"}, "demo")
	const health = "/v1/namespaces/paws/environments/demo/health"
	for name, c := range map[string]struct {
		method, path string
		reader       client.Reader
		secrets      client.Reader
		code         int
		body         string
	}{
		"version": {
			method: "GET", path: "/v1/version",
			code: 200, body: `{"version":"1.2.3"}`,
		},
		"no such environment": {
			method: "GET", path: health, reader: failing{err: missing},
			code: 404, body: `{"error":"pawsenvironments \"demo\" not found"}`,
		},
		"the API does not answer": {
			method: "GET", path: health, reader: failing{err: errors.New("timeout")},
			code: 500, body: `{"error":"timeout"}`,
		},
		"the Secret cannot be read": {
			method: "GET", path: health, reader: present{}, secrets: failing{err: errors.New("forbidden")},
			code: 500, body: `{"error":"read the Secret /paws360-credentials: forbidden"}`,
		},
		"nothing is written": {method: "POST", path: health, code: 405},
		"no such path":       {method: "GET", path: "/v1/secrets", code: 404},
	} {
		t.Run(name, func(t *testing.T) {
			s := &Server{Reader: c.reader, Observer: observer.New(c.reader, c.secrets), Version: "1.2.3", Token: right}
			recorder := httptest.NewRecorder()
			request := httptest.NewRequest(c.method, c.path, http.NoBody)
			request.Header.Set(operatorapi.TokenHeader, "right")
			s.handler().ServeHTTP(recorder, request)
			require.Equal(t, c.code, recorder.Code)
			if c.body != "" {
				require.Equal(t, "application/json", recorder.Header().Get("Content-Type"))
				require.JSONEq(t, c.body, recorder.Body.String())
			}
		})
	}
}
