package kube

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/dynamic/fake"
	clienttesting "k8s.io/client-go/testing"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// withLeaderAfter returns a client whose environment names a Redis master at once, and a PostgreSQL leader later.
func withLeaderAfter(delay time.Duration) *Client {
	api, began := fake.NewSimpleDynamicClient(runtime.NewScheme()), time.Now()
	api.PrependReactor("get", "*", func(clienttesting.Action) (bool, runtime.Object, error) {
		status := map[string]any{"redisMaster": "redis-3"}
		if time.Since(began) >= delay {
			status["leader"] = "patroni-2"
		}
		return true, &unstructured.Unstructured{Object: map[string]any{"status": status}}, nil
	})
	return &Client{dynamic: api}
}

func TestAwaitLeader_OutlastsAFailover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := withLeaderAfter(40 * time.Second)
		for database, want := range map[string]string{naming.Postgres: "patroni-2", naming.Redis: "redis-3"} {
			pod, err := c.AwaitLeader(t.Context(), &v1alpha1.PawsEnvironment{}, database)
			require.NoError(t, err)
			require.Equal(t, want, pod)
		}
	})
}

func TestAwaitLeader_NamesTheDatabaseWithoutOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, err := withLeaderAfter(time.Hour).AwaitLeader(t.Context(), &v1alpha1.PawsEnvironment{}, naming.Postgres)
		require.ErrorContains(t, err, "postgres has had no leader for 1m0s")
	})
}
