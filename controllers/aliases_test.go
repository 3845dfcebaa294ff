package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/app"
)

func TestHostAliases_LeadToTheServices(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	env.Spec.Postgres.Aliases = []string{"postgres", "db"}
	env.Spec.Apps = []v1alpha1.AppSpec{{Name: "backend", Aliases: []string{"api"}}, {Name: "frontend"}}
	service := func(name, ip string) *corev1.Service {
		return &corev1.Service{
			ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: name}, Spec: corev1.ServiceSpec{ClusterIP: ip},
		}
	}
	r := &Reconciler{Client: fakeClient(t, service("patroni-leader", "10.96.0.1")).Build()}
	_, known, err := r.hostAliases(t.Context(), env)
	require.NoError(t, err)
	require.False(t, known, "the Service of backend does not exist yet")
	require.NoError(t, r.Create(t.Context(), service("backend", "10.96.0.2")))
	hosts, known, err := r.hostAliases(t.Context(), env)
	require.NoError(t, err)
	require.True(t, known)
	require.Equal(t, []app.HostAlias{
		{IP: "10.96.0.1", Names: []string{"postgres", "db"}}, {IP: "10.96.0.2", Names: []string{"api"}},
	}, hosts)
}

func TestReconcileShared_GivesNamesWithUnderscoresAService(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	env.Spec.Postgres.Aliases = []string{"db", "my_db", "redis_master"}
	env.Spec.Apps = []v1alpha1.AppSpec{{Name: "api", Aliases: []string{"old_api"}}}
	names := map[string]string{}
	for _, object := range aliasServices(env) {
		service := object.(*coreac.ServiceApplyConfiguration)
		names[*service.Name] = *service.Spec.ExternalName
	}
	require.Equal(t, map[string]string{
		"my-db": "patroni-leader.paws.svc.cluster.local", "old-api": "api.paws.svc.cluster.local",
	}, names, "redis-master is a Service of the environment")
}
