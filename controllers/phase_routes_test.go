package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/member/redispod"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/route"
)

func TestPruneRoutes_RemovesOnlyUnwantedObjectsOfTheEnvironment(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360", UID: "1"}}
	service := func(name string, owner *v1alpha1.PawsEnvironment) *corev1.Service {
		return &corev1.Service{ObjectMeta: metav1.ObjectMeta{
			Namespace: "paws", Name: name, Labels: map[string]string{route.Label: name},
			OwnerReferences: []metav1.OwnerReference{
				*metav1.NewControllerRef(owner, v1alpha1.GroupVersion.WithKind("PawsEnvironment")),
			},
		}}
	}
	other := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Name: "other", UID: "2"}}
	c := fakeClient(t, service("kept", env), service("old", env), service("foreign", other)).Build()
	r := &Reconciler{Client: c, applier: newApplier(c)}
	kind := corev1.SchemeGroupVersion.WithKind("Service")
	require.NoError(t, r.pruneRoutes(t.Context(), &scope{env: env}, kind, []string{"kept"}))
	left := &corev1.ServiceList{}
	require.NoError(t, c.List(t.Context(), left))
	require.Len(t, left.Items, 2)
	require.Equal(t, []string{"foreign", "kept"}, []string{left.Items[0].Name, left.Items[1].Name})
}

func TestRenameMaster_ReplacesSentinelsOnceTheTemplateHasTheName(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	env.Spec.Redis.MasterName = "shopset"
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{
		Namespace: "paws", Name: "sentinel-1", Labels: naming.Selector(env, naming.Sentinel),
	}}
	r, set := &Reconciler{Client: fakeClient(t, pod).Build()}, &appsv1.StatefulSet{}
	step := func() (bool, int) {
		renaming, _, err := r.renameMaster(t.Context(), &scope{env: env}, set)
		require.NoError(t, err)
		left, err := r.members(t.Context(), env, naming.Sentinel)
		require.NoError(t, err)
		return renaming, len(left)
	}
	renaming, left := step()
	require.True(t, renaming)
	require.Equal(t, 1, left, "the template is old")
	set.Spec.Template.Spec.Containers = []corev1.Container{
		{Env: []corev1.EnvVar{{Name: redispod.MasterNameVariable, Value: "shopset"}}},
	}
	_, left = step()
	require.Zero(t, left)
	renaming, _ = step()
	require.False(t, renaming)
}
