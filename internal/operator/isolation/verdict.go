package isolation

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/health"
)

const unprotected = "every pod can reach every port, and only TLS and passwords protect them"

var (
	enforced = health.Isolation{
		Enforced: metav1.ConditionTrue, Reason: v1alpha1.ReasonPoliciesEnforced,
		Message: "the cluster's network enforces NetworkPolicies",
	}
	notEnforced = health.Isolation{
		Enforced: metav1.ConditionFalse, Reason: v1alpha1.ReasonPoliciesNotEnforced,
		Message: "the cluster's network does not enforce NetworkPolicies: " + unprotected,
	}
	off = health.Isolation{
		Enforced: metav1.ConditionFalse, Reason: v1alpha1.ReasonPoliciesOff,
		Message: "NetworkPolicies are switched off: " + unprotected,
	}
	blocked = health.Isolation{
		Enforced: metav1.ConditionFalse, Reason: v1alpha1.ReasonAllowedTrafficBlocked,
		Message: "the cluster's network blocks connections that the NetworkPolicies allow: " +
			"the operator reaches no etcd member",
	}
	unknown = health.Isolation{
		Enforced: metav1.ConditionUnknown, Reason: v1alpha1.ReasonProbing,
		Message: "the enforcement of NetworkPolicies was not tested yet",
	}
)

// confirmTime is how long a finding must last. The network learns of a new pod seconds after its start. Until then it
// neither protects the pod nor allows its connections.
var confirmTime = map[string]time.Duration{
	notEnforced.Reason: 5 * time.Second,
	blocked.Reason:     15 * time.Second,
}

// judge judges whether the network enforces policies. A failed connection to the forbidden port proves that only if the
// member accepts the allowed one. A member that is not listening yet refuses it, so a timeout means a dropped packet.
func judge(members []Facts) health.Isolation {
	some := func(is func(Facts) bool) bool { return slices.ContainsFunc(members, is) }
	switch {
	case some(func(f Facts) bool { return f.Forbidden == Connected }):
		return notEnforced
	case some(func(f Facts) bool { return f.Allowed == Connected }):
		return enforced
	case len(members) > 0 && !some(func(f Facts) bool { return f.Allowed != TimedOut }):
		return blocked
	}
	return unknown
}
