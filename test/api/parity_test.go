package api

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/stack/parity"
)

// Without a target, the condition says so.
func TestDriftIsUnknownWithoutTarget(t *testing.T) {
	c := condition(t, started(t, nil), v1alpha1.ConditionDrifted, v1alpha1.ReasonNoTarget)
	require.Equal(t, metav1.ConditionUnknown, c.Status)
}

// The operator compares with the ConfigMap that the spec names, and again after a change of it.
func TestDriftFollowsItsTarget(t *testing.T) {
	ns := started(t, func(spec *v1alpha1.PawsEnvironmentSpec) {
		spec.Parity = &v1alpha1.ParitySpec{Target: "staging", ConfigMap: "facts-of-staging"}
	})
	eventually(t, "the missing ConfigMap is named", func() bool {
		env := &v1alpha1.PawsEnvironment{}
		if !get(t, ns, "local", env) {
			return false
		}
		c := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionDrifted)
		return c != nil && c.Reason == v1alpha1.ReasonTargetUnknown && strings.Contains(c.Message, "facts-of-staging")
	})

	target := parity.Facts{Name: "staging"}
	target.Add("patroni.ttl", "40", "")
	content, err := target.Lock(parity.BuiltIn(), mask.New())
	require.NoError(t, err)
	config := &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "facts-of-staging"},
		Data:       map[string]string{"target.yaml": string(content)},
	}
	require.NoError(t, k8s.Create(t.Context(), config))
	require.Contains(t, condition(t, ns, v1alpha1.ConditionDrifted, v1alpha1.ReasonCriticalDrift).Message, "patroni.ttl")
	env := &v1alpha1.PawsEnvironment{}
	require.True(t, get(t, ns, "local", env))
	require.Equal(t, []string{"patroni.ttl"}, env.Status.Parity.Facts)

	target.Set(parity.Fact{Key: "patroni.ttl", Value: "30"})
	content, err = target.Lock(parity.BuiltIn(), mask.New())
	require.NoError(t, err)
	config.Data["target.yaml"] = string(content)
	require.NoError(t, k8s.Update(t.Context(), config))
	c := condition(t, ns, v1alpha1.ConditionDrifted, v1alpha1.ReasonTargetUnknown)
	require.Contains(t, c.Message, "too little is known about staging", "one equal fact is no all-clear")
}
