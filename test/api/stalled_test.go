package api

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/naming"
)

// What blocks the operator, and how to continue, as docs/troubleshooting.md says.
func TestStalled_EndsWithItsCause(t *testing.T) {
	type change func(*testing.T, *v1alpha1.PawsEnvironment)
	tooMuch := app("greedy")
	tooMuch.Resources = &corev1.ResourceRequirements{
		Requests: corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("2")},
		Limits:   corev1.ResourceList{corev1.ResourceCPU: resource.MustParse("1")},
	}
	for reason, c := range map[string]struct{ cause, fix change }{
		v1alpha1.ReasonSuspended: {
			func(_ *testing.T, env *v1alpha1.PawsEnvironment) { env.Spec.Suspend = true },
			func(_ *testing.T, env *v1alpha1.PawsEnvironment) { env.Spec.Suspend = false },
		},
		v1alpha1.ReasonDependencyCycle: {
			func(_ *testing.T, env *v1alpha1.PawsEnvironment) {
				env.Spec.Apps = []v1alpha1.AppSpec{app("a", "b"), app("b", "a")}
			},
			func(_ *testing.T, env *v1alpha1.PawsEnvironment) { env.Spec.Apps[1].DependsOn = nil },
		},
		v1alpha1.ReasonApplyFailed: {
			func(_ *testing.T, env *v1alpha1.PawsEnvironment) { env.Spec.Apps = []v1alpha1.AppSpec{tooMuch} },
			func(_ *testing.T, env *v1alpha1.PawsEnvironment) {
				env.Spec.Apps[0].Resources.Requests[corev1.ResourceCPU] = resource.MustParse("1")
			},
		},
		v1alpha1.ReasonSecretInvalid: {
			func(t *testing.T, env *v1alpha1.PawsEnvironment) { writeSecrets(t, env, "two\nlines") },
			func(t *testing.T, env *v1alpha1.PawsEnvironment) { writeSecrets(t, env, "one line") },
		},
	} {
		t.Run(reason, func(t *testing.T) {
			env := environment(namespace(t))
			c.cause(t, env)
			require.NoError(t, k8s.Create(t.Context(), env))
			condition(t, env.Namespace, v1alpha1.ConditionStalled, reason)
			require.True(t, get(t, env.Namespace, env.Name, env))
			before := env.DeepCopy()
			c.fix(t, env)
			require.NoError(t, k8s.Patch(t.Context(), env, client.MergeFrom(before)))
			continues(t, env)
		})
	}
}

func TestStalled_EndsInANamespaceOfItsOwn(t *testing.T) {
	first := environment(namespace(t))
	require.NoError(t, k8s.Create(t.Context(), first))
	continues(t, first)
	second := environment(first.Namespace)
	second.Name = "other"
	require.NoError(t, k8s.Create(t.Context(), second))
	eventually(t, "the second environment is stalled", func() bool {
		return get(t, second.Namespace, second.Name, second) &&
			meta.IsStatusConditionTrue(second.Status.Conditions, v1alpha1.ConditionStalled)
	})
	moved := environment(namespace(t))
	moved.Name = second.Name
	require.NoError(t, k8s.Delete(t.Context(), second))
	require.NoError(t, k8s.Create(t.Context(), moved))
	continues(t, moved)
}

// continues waits until the operator is not blocked.
func continues(t *testing.T, env *v1alpha1.PawsEnvironment) {
	t.Helper()
	eventually(t, "the operator continues", func() bool {
		return get(t, env.Namespace, env.Name, env) &&
			meta.IsStatusConditionFalse(env.Status.Conditions, v1alpha1.ConditionStalled)
	})
}

// writeSecrets writes the environment's Secret as 'pawskind up' does.
func writeSecrets(t *testing.T, env *v1alpha1.PawsEnvironment, value string) {
	t.Helper()
	user, err := kube.NewClient(restConfig)
	require.NoError(t, err)
	secrets := map[string]string{}
	for _, key := range naming.RequiredKeys() {
		secrets[key] = value
	}
	_, err = user.ApplySecrets(t.Context(), env, secrets, nil)
	require.NoError(t, client.IgnoreNotFound(err), "the environment can be missing")
}
