package eventlog

import (
	"strings"

	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/logs"
)

// Members logs the members whose status has changed. The dashboard finds there how the environment was at any moment.
func Members(before, after *v1alpha1.PawsEnvironment) {
	for _, m := range changed(before.Status.Members, after.Status.Members) {
		ctrl.Log.Info(m.Name+" is "+strings.ToLower(string(m.Health)),
			logs.MemberKey, after.Namespace+"/"+m.Name, logs.MemberComponent, m.Component, logs.MemberRole, m.Role,
			logs.MemberHealth, m.Health, logs.MemberLag, m.Lag, logs.MemberMessage, m.Message)
	}
}

// changed returns the members that are new or different. Those that no longer exist have the health logs.MemberGone.
func changed(before, after []v1alpha1.MemberStatus) []v1alpha1.MemberStatus {
	old := map[string]v1alpha1.MemberStatus{}
	for _, m := range before {
		old[m.Name] = m
	}
	var list []v1alpha1.MemberStatus
	for _, m := range after {
		if old[m.Name] != m {
			list = append(list, m)
		}
		delete(old, m.Name)
	}
	for _, m := range before {
		if _, gone := old[m.Name]; gone {
			list = append(list, v1alpha1.MemberStatus{Component: m.Component, Name: m.Name, Health: logs.MemberGone})
		}
	}
	return list
}
