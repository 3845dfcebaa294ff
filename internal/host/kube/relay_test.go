package kube

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/paws360/pawskind/internal/toolbox/relay"
)

func TestTunnel_TriesSPDYAfterARefusedWebSocket(t *testing.T) {
	var methods []string
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/portforward") {
			methods = append(methods, r.Method)
			http.Error(w, "no upgrade", http.StatusBadRequest)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(corev1.Pod{Spec: corev1.PodSpec{Containers: []corev1.Container{{
			Env: []corev1.EnvVar{{Name: relay.TokenVariable, Value: "token"}},
		}}}})
	}))
	defer server.Close()
	config := &rest.Config{Host: server.URL}
	kube, err := kubernetes.NewForConfig(config)
	require.NoError(t, err)
	_, err = (&Client{Kube: kube, config: config}).Tunnel(t.Context(), "shop", "web")
	require.ErrorContains(t, err, "connect to the pod web-local")
	server.Close()
	require.Equal(t, []string{http.MethodGet, http.MethodPost}, methods, "WebSocket, then SPDY")
}
