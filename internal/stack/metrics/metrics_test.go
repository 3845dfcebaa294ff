package metrics

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/utils/ptr"

	"github.com/paws360/pawskind/api/v1alpha1"
)

func TestScraping_ReadsAllMembersAndApps(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{}
	env.Namespace = "shop"
	env.Spec.Etcd.Replicas, env.Spec.Postgres.Replicas, env.Spec.Redis.Replicas, env.Spec.Redis.TLS = 1, 1, 2, true
	env.Spec.Apps = []v1alpha1.AppSpec{{Name: "web", Port: 3000}, {Name: "backend", Port: 8080, MetricsPath: "/actuator"}}
	text, err := Scraping(env)
	require.NoError(t, err)
	for _, part := range []string{
		"- etcd-1.etcd.shop.svc:2381", "- patroni-1.patroni.shop.svc:8008", "- rediss://redis-2.redis.shop.svc:6379",
		"- backend:8080", "metrics_path: /actuator",
	} {
		require.Contains(t, text, part)
	}
	require.NotContains(t, text, "web", "it has no metrics")
}

func TestRead_LeavesGapsWhereThereIsNoValue(t *testing.T) {
	start := time.Unix(1000, 0)
	get := func(_ context.Context, path string, parameters map[string]string) (io.ReadCloser, error) {
		require.Equal(t, []string{"api/v1/query_range", "up", "1000", "1030", "10"},
			[]string{path, parameters["query"], parameters["start"], parameters["end"], parameters["step"]})
		return io.NopCloser(strings.NewReader(`{"data": {"result": [
			{"metric": {"member": "redis-1"}, "values": [[1000, "0.5"], [1020, "NaN"], [1030, "2"]]}]}}`)), nil
	}
	lines, err := Read(t.Context(), get, Chart{Query: "up", Label: "member"},
		Period{start, start.Add(30 * time.Second), 10 * time.Second})
	require.NoError(t, err)
	require.Equal(t, []Line{{"redis-1", []*float64{ptr.To(0.5), nil, nil, ptr.To(2.0)}}}, lines)
}

func TestUnread_NamesMembersAndApps(t *testing.T) {
	names, err := Unread(t.Context(), func(_ context.Context, path string, _ map[string]string) (io.ReadCloser, error) {
		require.Equal(t, "api/v1/query", path, "a range has no values of the last moment")
		return io.NopCloser(strings.NewReader(`{"data": {"result": [
			{"metric": {"member": "redis-1"}, "value": [1000, "0"]},
			{"metric": {"app": "backend"}, "value": [1000, "0"]}]}}`)), nil
	})
	require.NoError(t, err)
	require.Equal(t, []string{"backend", "redis-1"}, names)
}
