package inpod

import (
	"encoding/json"
	"encoding/pem"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// api simulates the parts of the API server that Kubernetes uses.
type api struct {
	sync.Mutex
	labels  map[string]string
	ending  map[string]bool
	fail    int // requests to refuse first
	seen    []string
	account string
}

func (a *api) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.Lock()
	defer a.Unlock()
	a.seen = append(a.seen, r.Method+" "+r.URL.Path+" "+r.URL.Query().Get("labelSelector")+r.Header.Get("Authorization"))
	if a.fail > 0 {
		a.fail--
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	name := filepath.Base(r.URL.Path)
	switch {
	case r.Method == http.MethodGet:
		a.list(w, r.URL.Query().Get("labelSelector"))
	case r.Header.Get("Content-Type") == "application/merge-patch+json":
		var patch struct {
			Metadata struct{ Labels map[string]string }
		}
		_ = json.NewDecoder(r.Body).Decode(&patch)
		a.labels[name] = patch.Metadata.Labels["paws360.io/role"]
	case r.Header.Get("Content-Type") == "application/json-patch+json":
		var patch []struct{ Op, Path, Value string }
		_ = json.NewDecoder(r.Body).Decode(&patch)
		if patch[0].Op != "test" || patch[0].Path != "/metadata/labels/paws360.io~1role" || a.labels[name] != patch[0].Value {
			w.WriteHeader(http.StatusUnprocessableEntity)
			return
		}
		a.labels[name] = patch[1].Value
	}
}

func (a *api) list(w http.ResponseWriter, selector string) {
	items := []any{}
	for name, role := range a.labels {
		metadata := map[string]any{"name": name, "ownerReferences": []any{map[string]any{"name": "patroni"}}}
		if a.ending[name] {
			metadata["deletionTimestamp"] = "2026-01-01T00:00:00Z"
		}
		if role == "primary" || selector == "paws360.io/component=redis" {
			items = append(items, map[string]any{"metadata": metadata})
		}
	}
	_ = json.NewEncoder(w).Encode(map[string]any{"kind": "PartialObjectMetadataList", "items": items})
}

func serve(t *testing.T, a *api) Kubernetes {
	t.Helper()
	server := httptest.NewTLSServer(a)
	t.Cleanup(server.Close)
	a.account = t.TempDir()
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	require.NoError(t, os.WriteFile(filepath.Join(a.account, "ca.crt"), ca, 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(a.account, "token"), []byte("secret\n"), 0o600))
	return Kubernetes{server.URL + "/api/v1/namespaces/paws/pods", a.account}
}

func TestSet_ANewPrimaryReplacesTheOthers(t *testing.T) {
	a := &api{labels: map[string]string{"patroni-1": "primary", "patroni-2": "replica", "patroni-3": "replica"}}
	require.NoError(t, serve(t, a).Set(t.Context(), Label{"postgres", "patroni-2", "primary", "primary"}, 0))
	require.Equal(t, map[string]string{"patroni-1": "replica", "patroni-2": "primary", "patroni-3": "replica"}, a.labels)
	require.Equal(t, "PATCH /api/v1/namespaces/paws/pods/patroni-2 Bearer secret", a.seen[0])
	require.Equal(t,
		"GET /api/v1/namespaces/paws/pods paws360.io/component=postgres,paws360.io/role=primaryBearer secret", a.seen[1])
}

func TestSet_AReplicaLabelsOnlyItself(t *testing.T) {
	a := &api{labels: map[string]string{"patroni-1": "primary"}}
	require.NoError(t, serve(t, a).Set(t.Context(), Label{"postgres", "patroni-2", "replica", "primary"}, 0))
	require.Equal(t, map[string]string{"patroni-1": "primary", "patroni-2": "replica"}, a.labels)
	require.Len(t, a.seen, 1)
}

func TestSet_RetriesWhileTheAPIServerIsDown(t *testing.T) {
	a := &api{labels: map[string]string{"patroni-1": "primary"}, fail: 2}
	require.NoError(t, serve(t, a).Set(t.Context(), Label{"postgres", "patroni-2", "primary", "primary"}, eagerTime))
	require.Equal(t, map[string]string{"patroni-1": "replica", "patroni-2": "primary"}, a.labels)
}

func TestSet_GivesUpAtTheTimeout(t *testing.T) {
	a := &api{labels: map[string]string{}, fail: 1000}
	err := serve(t, a).Set(t.Context(), Label{"postgres", "patroni-2", "primary", "primary"}, 0)
	require.ErrorContains(t, err, "label patroni-2 as primary")
}

func TestCheckUnrivalled(t *testing.T) {
	a := &api{labels: map[string]string{"patroni-1": "primary", "patroni-2": "replica"}}
	k, first := serve(t, a), Label{"postgres", "patroni-1", "primary", "primary"}
	require.NoError(t, k.CheckUnrivalled(t.Context(), first))
	require.EqualError(t, k.CheckUnrivalled(t.Context(), Label{"postgres", "patroni-2", "primary", "primary"}),
		"patroni-1 is labelled as the primary")
	a.fail = 1
	require.ErrorContains(t, k.CheckUnrivalled(t.Context(), first), "503")
}

func TestCount(t *testing.T) {
	a := &api{
		labels: map[string]string{"redis-1": "", "redis-2": "", "redis-3": ""}, ending: map[string]bool{"redis-2": true},
	}
	counts, err := serve(t, a).Count(t.Context(), "redis")
	require.NoError(t, err)
	require.Equal(t, Counts{All: 3, Deleting: 1}, counts)
	require.NoError(t, os.Remove(a.account+"/token"))
	_, err = Kubernetes{"https://none", a.account}.Count(t.Context(), "redis")
	require.Error(t, err)
}
