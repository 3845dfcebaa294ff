package api

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/config"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/naming"
)

// member returns a client with the token of a database member's pod.
func member(t *testing.T, namespace, pod string) client.Client {
	t.Helper()
	c := rest.CopyConfig(restConfig)
	c.Impersonate = rest.ImpersonationConfig{
		UserName: "system:serviceaccount:" + namespace + ":" + naming.RoleServiceAccount,
		Groups:   []string{"system:serviceaccounts", "system:authenticated"},
		Extra:    map[string][]string{"authentication.kubernetes.io/pod-name": {pod}},
	}
	as, err := client.New(c, client.Options{Scheme: k8s.Scheme()})
	require.NoError(t, err)
	return as
}

// applyMemberPolicy installs the admission policy from the operator's own manifests.
func applyMemberPolicy(t *testing.T) {
	t.Helper()
	objects, err := render.Decode(config.Manifests())
	require.NoError(t, err)
	installed := 0
	for _, o := range objects {
		if strings.HasPrefix(o.GetKind(), "ValidatingAdmissionPolicy") {
			installed++
			require.NoError(t, k8s.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(o), client.FieldOwner("test")))
		}
	}
	require.Equal(t, 2, installed)
}

func TestMemberToken_ChangesNothingButTheRoleLabel(t *testing.T) {
	applyMemberPolicy(t)
	ns := started(t, nil)
	pod := func(name, component string) *corev1.Pod {
		p := &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{
				Namespace: ns,
				Name:      name,
				Labels:    map[string]string{naming.LabelComponent: component},
			},
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "main", Image: "image"}}},
		}
		require.NoError(t, k8s.Create(t.Context(), p))
		return p
	}
	database, cache, app := pod("patroni-9", naming.Postgres), pod("redis-9", naming.Redis), pod("backend-9", "backend")
	patch := func(from string, p *corev1.Pod, content string) error {
		return member(
			t,
			ns,
			from,
		).Patch(t.Context(), p.DeepCopy(), client.RawPatch("application/merge-patch+json", []byte(content)))
	}
	const role = `{"metadata":{"labels":{"paws360.io/role":"master"}}}`
	eventually(t, "the policy is enforced", func() bool { return patch("redis-9", app, role) != nil })

	require.NoError(t, patch("redis-9", cache, role))
	require.NoError(t, patch("sentinel-1", cache, role))
	require.NoError(t, patch("patroni-1", database, role))
	for name, c := range map[string]struct {
		from    string
		pod     *corev1.Pod
		content string
		want    string
	}{
		"the image of an app": {
			"redis-9", app, `{"spec":{"containers":[{"name":"main","image":"evil"}]}}`, "spec of a pod",
		},
		"its own image": {
			"redis-9", cache, `{"spec":{"containers":[{"name":"main","image":"evil"}]}}`, "spec of a pod",
		},
		"the tier": {
			"redis-9", cache, `{"metadata":{"labels":{"paws360.io/tier":"monitor"}}}`, "no label but",
		},
		"a removed label": {
			"redis-9", cache, `{"metadata":{"labels":{"paws360.io/component":null}}}`, "no label but",
		},
		"an annotation": {
			"redis-9", cache, `{"metadata":{"annotations":{"a":"b"}}}`, "annotations, owners or finalizers",
		},
		"a finalizer": {
			"redis-9", cache, `{"metadata":{"finalizers":["a.b/c"]}}`, "annotations, owners or finalizers",
		},
		"the role of another component": {"redis-9", database, role, "own component"},
		"the role of an app":            {"patroni-1", app, role, "own component"},
	} {
		t.Run(name, func(t *testing.T) { require.ErrorContains(t, patch(c.from, c.pod, c.content), c.want) })
	}
	require.NoError(
		t,
		k8s.Patch(
			t.Context(),
			app,
			client.RawPatch("application/merge-patch+json", []byte(`{"metadata":{"labels":{"a":"b"}}}`)),
		),
		"other users are not restricted",
	)
}
