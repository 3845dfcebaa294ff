package route

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

var front = v1alpha1.RouteSpec{Name: "front", Ports: []v1alpha1.RoutePortSpec{
	{Port: 5000, To: v1alpha1.ToPostgresLeader},
	{Port: 5001, To: v1alpha1.ToPostgresReplicas, Expose: &v1alpha1.ExposeSpec{NodePort: 31000}},
}}

func environment(replicas int32) *v1alpha1.PawsEnvironment {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	env.Spec.Postgres.Replicas, env.Spec.Routes = replicas, []v1alpha1.RouteSpec{front}
	return env
}

func TestService_SelectsOnlyTheFirstTarget(t *testing.T) {
	env := environment(3)
	spec := Service(env, front).Spec
	require.Equal(t, naming.RolePrimary, spec.Selector[naming.LabelRole])
	require.Equal(t, "5432", spec.Ports[0].TargetPort.String())
	require.Equal(t, noPort, spec.Ports[1].TargetPort.String(), "reads must not reach the leader")
	require.Equal(t, int32(31000), *spec.Ports[1].NodePort)
	require.True(t, Exposes(env, naming.Postgres))
	require.False(t, Exposes(env, naming.Sentinel))
}

func TestSlices_HaveTheReadyPodsOfTheOtherTargets(t *testing.T) {
	env := environment(3)
	pod := func(component, role, address string, ready corev1.ConditionStatus) corev1.Pod {
		labels := naming.Selector(env, component)
		labels[naming.LabelRole] = role
		return corev1.Pod{ObjectMeta: metav1.ObjectMeta{Labels: labels}, Status: corev1.PodStatus{
			PodIP: address, Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}},
		}}
	}
	list := Slices(env, front, []corev1.Pod{
		pod(naming.Postgres, naming.RolePrimary, "10.0.0.1", corev1.ConditionTrue),
		pod(naming.Postgres, naming.RoleReplica, "10.0.0.2", corev1.ConditionTrue),
		pod(naming.Postgres, naming.RoleReplica, "10.0.0.3", corev1.ConditionFalse),
		pod(naming.Redis, naming.RoleReplica, "10.0.0.4", corev1.ConditionTrue),
	})
	require.Len(t, list, 1)
	require.Equal(t, Service(env, front).Spec.Ports[1].Name, list[0].Ports[0].Name)
	require.Len(t, list[0].Endpoints, 1)
	require.Equal(t, []string{"10.0.0.2"}, list[0].Endpoints[0].Addresses)
}

func TestService_LeadsReadsToASingleMember(t *testing.T) {
	env := environment(1)
	require.Equal(t, "5432", Service(env, front).Spec.Ports[1].TargetPort.String())
	require.Empty(t, Slices(env, front, nil))
}
