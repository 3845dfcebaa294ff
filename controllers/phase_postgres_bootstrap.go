package controllers

import (
	"context"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/internal/stack/patroni"
)

// abandonedAfter is how long all members may wait for a leader that creates the cluster. One that really does so
// reports it within its HA loop.
const abandonedAfter = 30 * time.Second

// bootstrapMemory has the times since when the members of an environment wait for each other.
type bootstrapMemory struct {
	mu    sync.Mutex
	since map[types.NamespacedName]time.Time
}

// waited returns for how long the members have waited.
func (m *bootstrapMemory) waited(key types.NamespacedName, waiting bool, now time.Time) time.Duration {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !waiting {
		delete(m.since, key)
		return 0
	}
	if m.since == nil {
		m.since = map[types.NamespacedName]time.Time{}
	}
	if m.since[key].IsZero() {
		m.since[key] = now
	}
	return now.Sub(m.since[key])
}

// retryBootstrap lets the members of a new cluster try again if none of them creates it. If etcd's answer to the member
// that reserved this task is lost, as on a very busy machine, every member waits for another one for ever.
func (r *Reconciler) retryBootstrap(ctx context.Context, s *scope) (result, error) {
	key := client.ObjectKeyFromObject(s.env)
	if r.bootstraps.waited(key, patroni.NobodyBootstraps(s.snapshot.Postgres), r.now()) < abandonedAfter {
		return again(2 * time.Second), nil
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	ordinal := leaderOrdinal(s.snapshot.Etcd)
	released, err := r.Observer.Etcd.DeleteEmpty(ctx, s.env.Namespace, ordinal, patroni.InitializeKey)
	if err != nil || !released {
		return again(2 * time.Second), err
	}
	r.bootstraps.waited(key, false, r.now())
	r.Recorder.Eventf(s.env, nil, corev1.EventTypeWarning, "Retrying", "Bootstrap",
		"no PostgreSQL member created the cluster: they try again")
	return progressing(2*time.Second, "PostgreSQL: creating the cluster again"), nil
}
