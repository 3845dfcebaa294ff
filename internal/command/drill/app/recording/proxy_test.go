package recording

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestProxy_RecordsRequestsAsTheServerGetsThemDirectly(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		assert.Equal(t, "http://"+r.Host, r.Header.Get("Origin"), "a check against CSRF")
		http.Redirect(w, r, "http://"+r.Host+"/orders/7", http.StatusFound)
	}))
	defer server.Close()
	target, capture := strings.TrimPrefix(server.URL, "http://"), &Capture{}
	proxy, err := NewProxy(t.Context(), target, capture.Add)
	require.NoError(t, err)

	request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+proxy.Address+"/orders?a;b",
		strings.NewReader("item=leash"))
	require.NoError(t, err)
	request.Header.Set("Origin", "http://"+proxy.Address)
	response, err := http.DefaultTransport.RoundTrip(request)
	require.NoError(t, err)
	require.NoError(t, response.Body.Close())
	require.Equal(t, "http://"+proxy.Address+"/orders/7", response.Header.Get("Location"))

	proxy.Close()
	exchanges, notTested := capture.Finish()
	require.Empty(t, notTested)
	require.Len(t, exchanges, 1)
	require.Equal(t, []string{target, "/orders?a;b"}, []string{exchanges[0].Address, exchanges[0].Target})
}
