package pods_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/pods"
)

func TestRoleObjects_GrantOnlyWhatMembersNeed(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Name: "demo", Namespace: "paws", UID: "1234"}}
	data, err := yaml.Marshal(pods.RoleObjects(env)[1])
	require.NoError(t, err)
	role := map[string]any{}
	require.NoError(t, yaml.Unmarshal(data, &role))
	require.Equal(t, []any{map[string]any{
		"apiGroups": []any{""}, "resources": []any{"pods"}, "verbs": []any{"list", "patch"},
	}}, role["rules"])
}
