package pods

import (
	"k8s.io/apimachinery/pkg/runtime"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"
	rbacac "k8s.io/client-go/applyconfigurations/rbac/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// RoleObjects returns the service account of the members, and the role that allows them to patch pods of their
// namespace. Members set their own role label, by which the Services of the roles select pods.
func RoleObjects(env *v1alpha1.PawsEnvironment) []runtime.ApplyConfiguration {
	name, namespace := naming.RoleServiceAccount, env.Namespace
	labels := naming.Labels(env, "members")
	return []runtime.ApplyConfiguration{
		coreac.ServiceAccount(name, namespace).
			WithLabels(labels).
			WithOwnerReferences(Owner(env)),
		rbacac.Role(name, namespace).
			WithLabels(labels).
			WithOwnerReferences(Owner(env)).
			WithRules(rbacac.PolicyRule().WithAPIGroups("").WithResources("pods").WithVerbs("list", "patch")),
		rbacac.RoleBinding(name, namespace).
			WithLabels(labels).
			WithOwnerReferences(Owner(env)).
			WithRoleRef(rbacac.RoleRef().WithAPIGroup("rbac.authorization.k8s.io").WithKind("Role").WithName(name)).
			WithSubjects(rbacac.Subject().WithKind("ServiceAccount").WithName(name).WithNamespace(namespace)),
	}
}
