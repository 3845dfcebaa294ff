package kube

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/internal/naming"
)

func TestLeadersLast(t *testing.T) {
	pod := func(name, role string) corev1.Pod {
		return corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{naming.LabelRole: role}}}
	}
	members := []corev1.Pod{
		pod("patroni-1", naming.RolePrimary),
		pod("patroni-3", naming.RoleReplica),
		pod("patroni-2", naming.RoleReplica),
	}
	leadersLast(members)
	require.Equal(t, "patroni-2", members[0].Name)
	require.Equal(t, "patroni-1", members[2].Name)
}
