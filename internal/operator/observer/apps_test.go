package observer

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/health"
)

func TestTargets_LeaveOutRelays(t *testing.T) {
	list := []corev1.Pod{
		{ObjectMeta: metav1.ObjectMeta{Name: "shop-1"}},
		{ObjectMeta: metav1.ObjectMeta{Name: "shop-local", Labels: map[string]string{naming.LabelRelay: "true"}}},
	}
	found := targets(v1alpha1.AppSpec{Name: "shop"}, list)
	require.Len(t, found, 1)
	require.Equal(t, "shop-1", found[0].Pod)
}

// An app that does not answer must not delay the verdict on the databases.
func TestAppMemory_DoesNotWaitForAFrozenApp(t *testing.T) {
	var m appMemory
	env := &v1alpha1.PawsEnvironment{}
	verdict := func(health v1alpha1.Health) func() ([]component, error) {
		return func() ([]component, error) { return []component{{Name: "shop", Health: health}}, nil }
	}
	first, err := m.latest(env, verdict(v1alpha1.Healthy))
	require.NoError(t, err)

	answers := make(chan v1alpha1.Health)
	frozen := func() ([]component, error) { return verdict(<-answers)() }
	meanwhile, err := m.latest(env, frozen)
	require.NoError(t, err)
	require.Equal(t, first, meanwhile)
	require.True(t, m.pending())

	answers <- v1alpha1.Unhealthy
	after, err := m.latest(env, nil)
	require.NoError(t, err)
	require.Equal(t, v1alpha1.Unhealthy, after[0].Health)
	require.False(t, m.pending())

	_, err = m.latest(env, frozen)
	require.NoError(t, err)
	changedEnv := env.DeepCopy()
	changedEnv.Generation++
	go func() { answers <- v1alpha1.Healthy }()
	changed, err := m.latest(changedEnv, verdict(v1alpha1.Degraded))
	require.NoError(t, err)
	require.Equal(t, v1alpha1.Degraded, changed[0].Health, "a changed spec may have other apps")
}

type component = health.Component
