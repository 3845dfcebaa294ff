package api

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// get reads an object of the namespace. It returns false if the object does not exist.
func get(t *testing.T, namespace, name string, object client.Object) bool {
	t.Helper()
	err := k8s.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: name}, object)
	if err != nil && !apierrors.IsNotFound(err) {
		t.Logf("reading %s: %v", name, err)
	}
	return err == nil
}

// condition waits until a condition has the reason, and returns it.
func condition(t *testing.T, namespace, kind, reason string) metav1.Condition {
	t.Helper()
	var found metav1.Condition
	eventually(t, kind+" "+reason, func() bool {
		env := &v1alpha1.PawsEnvironment{}
		if !get(t, namespace, "local", env) {
			return false
		}
		if c := meta.FindStatusCondition(env.Status.Conditions, kind); c != nil {
			found = *c
		}
		return found.Reason == reason
	})
	return found
}

// started creates an environment and waits for its StatefulSets.
func started(t *testing.T, change func(*v1alpha1.PawsEnvironmentSpec)) string {
	t.Helper()
	env := environment(namespace(t))
	if change != nil {
		change(&env.Spec)
	}
	require.NoError(t, k8s.Create(t.Context(), env))
	for _, name := range []string{"etcd", "patroni", "redis", "sentinel"} {
		eventually(t, name+" is created", func() bool { return get(t, env.Namespace, name, &appsv1.StatefulSet{}) })
	}
	return env.Namespace
}

func TestAnEnvironmentGetsItsObjects(t *testing.T) {
	ns := started(t, nil)
	services := []string{
		"etcd", "patroni", "patroni-leader", "patroni-replica", "redis", "redis-master", "sentinel",
	}
	for _, name := range services {
		require.True(t, get(t, ns, name, &corev1.Service{}), "Service %s", name)
	}
	for _, name := range []string{"etcd", "patroni", "redis", "sentinel"} {
		require.True(t, get(t, ns, name, &policyv1.PodDisruptionBudget{}), "PodDisruptionBudget %s", name)
	}
	set := &appsv1.StatefulSet{}
	require.True(t, get(t, ns, "patroni", set))
	require.Equal(t, "PawsEnvironment", metav1.GetControllerOf(set).Kind)
	require.Equal(t, "pg17", set.Spec.Template.Spec.Containers[0].Image)
	for _, entry := range set.ManagedFields {
		if entry.Operation == metav1.ManagedFieldsOperationApply {
			require.Equal(t, naming.FieldOwner, entry.Manager)
		}
	}
	require.NotNil(t, meta.FindStatusCondition(status(t, ns).Conditions, v1alpha1.ConditionReady))
}

func status(t *testing.T, ns string) v1alpha1.PawsEnvironmentStatus {
	t.Helper()
	env := &v1alpha1.PawsEnvironment{}
	require.True(t, get(t, ns, "local", env))
	return env.Status
}

func TestReconciler_RepairsForeignEdits(t *testing.T) {
	ns := started(t, nil)
	set := &appsv1.StatefulSet{}
	require.True(t, get(t, ns, "redis", set))
	before := set.DeepCopy()
	set.Spec.Template.Spec.Containers[0].Image = "another"
	require.NoError(t, k8s.Patch(t.Context(), set, client.MergeFrom(before), client.FieldOwner("somebody")))
	eventually(t, "the image is restored", func() bool {
		return get(t, ns, "redis", set) && set.Spec.Template.Spec.Containers[0].Image == "redis"
	})
	eventually(t, "there is an event", func() bool { return hasEvent(t, ns, "Repaired", "StatefulSet redis") })
}

func TestReconciler_RecreatesDeletedObjects(t *testing.T) {
	ns := started(t, nil)
	service := &corev1.Service{}
	require.True(t, get(t, ns, "redis-master", service))
	uid := service.UID
	require.NoError(t, k8s.Delete(t.Context(), service))
	eventually(t, "redis-master exists again", func() bool {
		fresh := &corev1.Service{}
		return get(t, ns, "redis-master", fresh) && fresh.UID != uid
	})
}

func hasEvent(t *testing.T, ns, reason, note string) bool {
	t.Helper()
	list := &eventsv1.EventList{}
	require.NoError(t, k8s.List(t.Context(), list, client.InNamespace(ns)))
	for _, e := range list.Items {
		if e.Reason == reason && strings.Contains(e.Note, note) {
			return true
		}
	}
	return false
}

func TestASecondEnvironmentOfANamespaceIsStalled(t *testing.T) {
	ns := started(t, nil)
	second := environment(ns)
	second.Name = "other"
	require.NoError(t, k8s.Create(t.Context(), second))
	eventually(t, "the second environment is stalled", func() bool {
		env := &v1alpha1.PawsEnvironment{}
		get(t, ns, "other", env)
		c := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionStalled)
		return c != nil && c.Reason == v1alpha1.ReasonNamespaceOccupied && strings.Contains(c.Message, "local")
	})
}

func TestSecrets_MissingOnesAreGenerated(t *testing.T) {
	env := environment(namespace(t))
	secret := &corev1.Secret{}
	require.True(t, get(t, env.Namespace, "paws360-secrets", secret))
	require.NoError(t, k8s.Delete(t.Context(), secret))
	require.NoError(t, k8s.Create(t.Context(), env))
	eventually(t, "etcd starts", func() bool { return get(t, env.Namespace, "etcd", &appsv1.StatefulSet{}) })
	credentials := &corev1.Secret{}
	require.True(t, get(t, env.Namespace, naming.Credentials, credentials))
	for _, key := range naming.RequiredKeys() {
		require.NotEmpty(t, credentials.Data[key], key)
	}
}

func TestSecrets_UnusableOnesAreNamed(t *testing.T) {
	env := environment(namespace(t))
	secret := &corev1.Secret{}
	require.True(t, get(t, env.Namespace, "paws360-secrets", secret))
	secret.Data[naming.KeyRedisPassword] = []byte("two\nlines")
	require.NoError(t, k8s.Update(t.Context(), secret))
	require.NoError(t, k8s.Create(t.Context(), env))
	c := condition(t, env.Namespace, v1alpha1.ConditionStalled, v1alpha1.ReasonSecretInvalid)
	require.Contains(t, c.Message, naming.KeyRedisPassword)
	require.False(t, get(t, env.Namespace, "etcd", &appsv1.StatefulSet{}), "nothing is started")
}

func TestASuspendedEnvironmentIsLeftAlone(t *testing.T) {
	env := environment(namespace(t))
	env.Spec.Suspend = true
	require.NoError(t, k8s.Create(t.Context(), env))
	condition(t, env.Namespace, v1alpha1.ConditionStalled, v1alpha1.ReasonSuspended)
	require.False(t, get(t, env.Namespace, "etcd", &appsv1.StatefulSet{}))
}

func TestAppsThatNeedEachOtherAreStalled(t *testing.T) {
	env := environment(namespace(t))
	env.Spec.Apps = []v1alpha1.AppSpec{app("a", "b"), app("b", "a")}
	require.NoError(t, k8s.Create(t.Context(), env))
	c := condition(t, env.Namespace, v1alpha1.ConditionStalled, v1alpha1.ReasonDependencyCycle)
	require.Contains(t, c.Message, "a → b → a")
}

func TestApps_FollowTheSpec(t *testing.T) {
	ns := started(t, func(s *v1alpha1.PawsEnvironmentSpec) {
		s.Apps = []v1alpha1.AppSpec{app("free"), app("bound", "postgres")}
	})
	eventually(t, "free starts", func() bool { return get(t, ns, "free", &appsv1.Deployment{}) })
	require.False(t, get(t, ns, "bound", &appsv1.Deployment{}), "bound waits for PostgreSQL")
	env := &v1alpha1.PawsEnvironment{}
	require.True(t, get(t, ns, "local", env))
	before := env.DeepCopy()
	env.Spec.Apps = env.Spec.Apps[1:]
	require.NoError(t, k8s.Patch(t.Context(), env, client.MergeFrom(before)))
	eventually(t, "free is deleted with its Service", func() bool {
		return !get(t, ns, "free", &appsv1.Deployment{}) && !get(t, ns, "free", &corev1.Service{})
	})
}

func TestApps_WaitForThoseThatRunOnce(t *testing.T) {
	migrate := app("migrate")
	migrate.Once = true
	ns := started(t, func(s *v1alpha1.PawsEnvironmentSpec) {
		s.Apps = []v1alpha1.AppSpec{migrate, app("backend", "migrate")}
	})
	job := &batchv1.Job{}
	eventually(t, "migrate starts", func() bool { return get(t, ns, "migrate", job) })
	require.False(t, get(t, ns, "backend", &appsv1.Deployment{}), "backend waits for migrate")

	// There is no kubelet here: the test plays the pod.
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: ns, Name: "migrate-x",
			Labels: job.Spec.Template.Labels, Annotations: job.Spec.Template.Annotations,
		},
		Spec: job.Spec.Template.Spec,
	}
	require.NoError(t, k8s.Create(t.Context(), pod))
	pod.Status.Phase = corev1.PodSucceeded
	require.NoError(t, k8s.Status().Update(t.Context(), pod))
	eventually(t, "backend starts", func() bool { return get(t, ns, "backend", &appsv1.Deployment{}) })

	env := &v1alpha1.PawsEnvironment{}
	require.True(t, get(t, ns, "local", env))
	before := env.DeepCopy()
	env.Spec.Apps[0].Image = "migrate:2"
	require.NoError(t, k8s.Patch(t.Context(), env, client.MergeFrom(before)))
	eventually(t, "the new version of migrate starts", func() bool {
		next := &batchv1.Job{}
		return get(t, ns, "migrate", next) && next.UID != job.UID
	})
}

// A StatefulSet's claims cannot change, so the volumes themselves grow.
func TestStorageGrows(t *testing.T) {
	ns := started(t, nil)
	class := &storagev1.StorageClass{
		ObjectMeta: metav1.ObjectMeta{Name: "grows"}, Provisioner: "example.com/none", AllowVolumeExpansion: ptr(true),
	}
	require.NoError(t, k8s.Create(t.Context(), class))
	t.Cleanup(func() { _ = k8s.Delete(context.Background(), class) })
	request := func(size string) corev1.VolumeResourceRequirements {
		return corev1.VolumeResourceRequirements{
			Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)},
		}
	}
	claim := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Namespace: ns, Name: "data-patroni-1"},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}, StorageClassName: &class.Name,
			Resources: request("1Gi"),
		},
	}
	require.NoError(t, k8s.Create(t.Context(), claim))
	claim.Status.Phase = corev1.ClaimBound
	require.NoError(t, k8s.Status().Update(t.Context(), claim))

	env := &v1alpha1.PawsEnvironment{}
	require.True(t, get(t, ns, "local", env))
	grown := env.DeepCopy()
	grown.Spec.Postgres.Storage.Size = "30Gi"
	require.NoError(t, k8s.Patch(t.Context(), grown, client.MergeFrom(env)))
	eventually(t, "the volume grows", func() bool {
		return get(t, ns, "data-patroni-1", claim) && claim.Spec.Resources.Requests.Storage().String() == "30Gi"
	})
	require.True(t, get(t, ns, "local", env))
	stalled := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionStalled)
	require.NotNil(t, stalled)
	require.Equal(t, metav1.ConditionFalse, stalled.Status, stalled.Message)
}
