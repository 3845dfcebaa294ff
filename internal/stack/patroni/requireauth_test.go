package patroni

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/api/v1alpha1"
)

func TestRequireAuth_AcceptsNoLoginOnlyWithTrust(t *testing.T) {
	for access, want := range map[string]string{
		"": "scram-sha-256", accessPassword: "scram-sha-256", accessTrust: "scram-sha-256,none",
	} {
		require.Equal(t, want, RequireAuth(v1alpha1.PostgresSpec{Access: access}), access)
	}
}
