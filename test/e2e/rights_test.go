package e2e

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/test/rights"
)

// The operator and the agent have only the rights that they used in the earlier stages.
func TestRightsAreThoseThatAreUsed(t *testing.T) {
	in(t, audits, "rights")
	granted := rightsOfCluster(t)
	log := onNode(t, "cat", cluster.AuditLog)
	for account, exceptions := range rights.Exceptions() {
		t.Run(account.Name, func(t *testing.T) {
			did, err := rights.ReadLog(strings.NewReader(log), account)
			require.NoError(t, err)
			require.NotEmpty(t, did.Used, "the audit log has no request of %s", account.User())
			require.Empty(t, rights.Judge(granted.Granted(account), did, exceptions, account.Namespace))
		})
	}
}

// No account of pawskind or an environment tries to exceed its rights.
func TestAccounts_StayWithinTheirRights(t *testing.T) {
	in(t, audits)
	granted := rightsOfCluster(t)
	log := onNode(t, "cat", cluster.AuditLog)
	users, err := rights.Accounts(strings.NewReader(log))
	require.NoError(t, err)
	require.NotEmpty(t, users, "the audit log names no account")
	for _, user := range users {
		parts := strings.Split(user, ":")
		if len(parts) != 4 || parts[1] != "serviceaccount" {
			continue
		}
		account := rights.Account{Namespace: parts[2], Name: parts[3]}
		did, err := rights.ReadLog(strings.NewReader(log), account)
		require.NoError(t, err)
		require.Empty(t, did.Denied, user)
		if out, err := tryKubectl(t, "get", "namespace", account.Namespace); err != nil {
			require.Contains(t, out, "NotFound", account.Namespace)
			continue // its roles were deleted with it
		}
		require.NotEmpty(t, granted.Granted(account), "%s has no rights and asked for %v", user, did)
	}
}

func rightsOfCluster(t *testing.T) rights.Rules {
	t.Helper()
	var rules rights.Rules
	read := func(kind string, items any) {
		t.Helper()
		require.NoError(t, json.Unmarshal([]byte(kubectl(t, "get", kind, "--all-namespaces", "-o", "json")), items), kind)
	}
	var clusterRoles rbacv1.ClusterRoleList
	var roles rbacv1.RoleList
	var clusterBindings rbacv1.ClusterRoleBindingList
	var bindings rbacv1.RoleBindingList
	read("clusterroles", &clusterRoles)
	read("roles", &roles)
	read("clusterrolebindings", &clusterBindings)
	read("rolebindings", &bindings)
	rules.ClusterRoles, rules.Roles = clusterRoles.Items, roles.Items
	rules.ClusterBindings, rules.Bindings = clusterBindings.Items, bindings.Items
	return rules
}
