package observer

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/health"
)

func (o *Observer) probeApps(ctx context.Context, env *v1alpha1.PawsEnvironment) ([]health.Component, error) {
	verdicts := make([]health.Component, len(env.Spec.Apps))
	var wg sync.WaitGroup
	for i, spec := range env.Spec.Apps {
		list := &corev1.PodList{}
		if err := o.Reader.List(ctx, list, client.InNamespace(env.Namespace),
			client.MatchingLabels(naming.Selector(env, spec.Name)), client.UnsafeDisableDeepCopy); err != nil { // read-only
			return nil, fmt.Errorf("list the pods of %s: %w", spec.Name, err)
		}
		wg.Go(func() {
			verdicts[i] = app.Verdict(spec, o.Apps.Probe(ctx, spec, targets(spec, list.Items), MemberTimeout))
		})
	}
	wg.Wait()
	return verdicts, nil
}

// targets returns the pods of an app to probe. Relays to a developer's machine are none: what runs there may be broken.
func targets(spec v1alpha1.AppSpec, list []corev1.Pod) []app.Target {
	var out []app.Target
	for i := range list {
		pod := &list[i]
		if !pod.DeletionTimestamp.IsZero() || pod.Labels[naming.LabelRelay] != "" {
			continue
		}
		out = append(out, app.TargetOf(spec, pod, time.Now()))
	}
	return out
}

// appsGrace is how long a probe of the databases waits for the apps.
const appsGrace = 300 * time.Millisecond

// appMemory keeps the verdicts on the apps between two probes. When the databases fail, the apps do not answer either,
// and waiting for them must not delay the verdict on the databases.
type appMemory struct {
	verdicts   []health.Component
	generation int64
	// running gets the result of a probe that has not ended yet; nil if there is none.
	running chan appVerdicts
}

type appVerdicts struct {
	list       []health.Component
	generation int64
	err        error
}

// pending reports whether the last verdicts are about to be replaced.
func (m *appMemory) pending() bool { return m.running != nil }

// latest probes the apps and returns the verdicts: those before if some app does not answer soon, unless the spec has
// changed.
func (m *appMemory) latest(env *v1alpha1.PawsEnvironment, probe func() ([]health.Component, error)) (
	[]health.Component, error,
) {
	if m.running == nil {
		running := make(chan appVerdicts, 1)
		m.running = running
		go func() {
			list, err := probe()
			running <- appVerdicts{list, env.Generation, err}
		}()
	}
	var enough <-chan time.Time
	if m.verdicts != nil && m.generation == env.Generation {
		enough = time.After(appsGrace)
	}
	select {
	case found := <-m.running:
		m.running = nil
		if found.err != nil {
			return nil, found.err
		}
		if found.generation != env.Generation { // the apps of an older spec
			return m.latest(env, probe)
		}
		m.verdicts, m.generation = found.list, found.generation
	case <-enough:
	}
	return m.verdicts, nil
}
