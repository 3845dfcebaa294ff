package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/parity"
)

// verdict compares an environment with what is known about its target.
func verdict(target func(*parity.Facts)) *driftVerdict {
	here, there := parity.Facts{}, parity.Facts{Name: "staging"}
	here.Add("patroni.ttl", "30", "")
	here.Add("patroni.loop_wait", "10", "")
	target(&there)
	return &driftVerdict{report: parity.Compare(&here, &there, parity.Options{Rules: parity.BuiltIn()})}
}

func TestSetDrift(t *testing.T) {
	named := &v1alpha1.ParitySpec{Target: "staging"}
	for name, c := range map[string]struct {
		spec           *v1alpha1.ParitySpec
		drift          *driftVerdict
		status, reason string
	}{
		"no target":    {nil, nil, "Unknown", v1alpha1.ReasonNoTarget},
		"not read yet": {named, nil, "Unknown", v1alpha1.ReasonTargetUnknown},
		"equal": {named, verdict(func(f *parity.Facts) {
			f.Add("patroni.ttl", "30", "")
			f.Add("patroni.loop_wait", "10", "")
		}), "False", v1alpha1.ReasonNoDrift},
		"different": {named, verdict(func(f *parity.Facts) {
			f.Add("patroni.ttl", "40", "")
		}), "True", v1alpha1.ReasonCriticalDrift},
		"a critical fact is not read": {named, verdict(func(f *parity.Facts) {
			f.Add("patroni.ttl", "30", "")
			f.AddUnread("patroni.loop_wait", "patroni.yml:3", "a variable")
		}), "Unknown", v1alpha1.ReasonTargetUnknown},
		"nothing is known": {named, verdict(func(*parity.Facts) {}), "Unknown", v1alpha1.ReasonTargetUnknown},
	} {
		t.Run(name, func(t *testing.T) {
			s := &scope{env: &v1alpha1.PawsEnvironment{}, result: result{drift: c.drift}}
			s.env.Spec.Parity = c.spec
			setDrift(s)
			condition := meta.FindStatusCondition(s.env.Status.Conditions, v1alpha1.ConditionDrifted)
			require.NotNil(t, condition)
			require.Equal(t, []string{c.status, c.reason}, []string{string(condition.Status), condition.Reason})
		})
	}
}
