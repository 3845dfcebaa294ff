package controllers

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/resourceversion"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// ownWrites has each environment as the API server returned it after the last write of its status. On a busy machine
// the cache shows a write seconds later, and a patch replaces the whole list of conditions: one that is computed from
// the cache would bring old ones back. controller-runtime's read-your-writes option waits for the cache instead, which
// delays the next status.
type ownWrites struct {
	mu   sync.Mutex
	last map[types.NamespacedName]*v1alpha1.PawsEnvironment
}

func (w *ownWrites) remember(env *v1alpha1.PawsEnvironment) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.last == nil {
		w.last = map[types.NamespacedName]*v1alpha1.PawsEnvironment{}
	}
	w.last[client.ObjectKeyFromObject(env)] = env.DeepCopy()
}

func (w *ownWrites) forget(key types.NamespacedName) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(w.last, key)
}

// newest returns the cached environment, or a copy of the written one if that is newer.
func (w *ownWrites) newest(cached *v1alpha1.PawsEnvironment) *v1alpha1.PawsEnvironment {
	w.mu.Lock()
	defer w.mu.Unlock()
	written := w.last[client.ObjectKeyFromObject(cached)]
	if written == nil {
		return cached
	}
	order, err := resourceversion.CompareResourceVersion(written.ResourceVersion, cached.ResourceVersion)
	if err != nil || order <= 0 {
		return cached
	}
	return written.DeepCopy()
}

// readEnvironment returns the environment with the status that the operator wrote last.
func (r *Reconciler) readEnvironment(ctx context.Context, key types.NamespacedName) (*v1alpha1.PawsEnvironment, error) {
	cached := &v1alpha1.PawsEnvironment{}
	if err := r.Get(ctx, key, cached); err != nil {
		return nil, err
	}
	return r.written.newest(cached), nil
}
