package kube

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

func TestDial_TriesSPDYAfterARefusedWebSocket(t *testing.T) {
	var methods []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		methods = append(methods, r.Method)
		http.Error(w, "no upgrade", http.StatusBadRequest)
	}))
	defer server.Close()
	config := &rest.Config{Host: server.URL}
	kube, err := kubernetes.NewForConfig(config)
	require.NoError(t, err)
	_, err = (&Client{Kube: kube, config: config}).Dial(t.Context(), "shop", "web-local", 80)
	require.ErrorContains(t, err, "connect to the pod web-local")
	server.Close()
	require.Equal(t, []string{http.MethodGet, http.MethodPost}, methods, "WebSocket, then SPDY")
}
