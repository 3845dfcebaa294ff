package health

import (
	"fmt"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
)

// codes are the error codes of a component's reason. Others have problem.EnvironmentUnhealthy.
var codes = map[string]problem.Code{
	v1alpha1.ReasonNoLeader: problem.PatroniNoLeader, v1alpha1.ReasonReplicationLag: problem.PatroniLag,
	v1alpha1.ReasonDiskPressure: problem.EtcdDisk, v1alpha1.ReasonNoMaster: problem.RedisQuorum,
	v1alpha1.ReasonQuorumLost: problem.RedisQuorum,
}

// Problem returns the problem of the worst component, or nil if the environment is healthy.
func (r *Report) Problem() error {
	if r.Overall == v1alpha1.Healthy {
		return nil
	}
	if p := r.Isolation.Blocked(); p != nil {
		return p
	}
	worst := r.worstComponent()
	if worst == nil {
		return problem.New(problem.EnvironmentUnhealthy, "%s", r.Synchronous.Message)
	}
	code, known := codes[worst.Reason]
	switch {
	case !known:
		code = problem.EnvironmentUnhealthy
	case worst.Reason == v1alpha1.ReasonQuorumLost && worst.Name == naming.Etcd:
		code = problem.EtcdQuorum
	}
	what := fmt.Sprintf("%s is %s: %s", worst.Title, strings.ToLower(string(worst.Health)), worst.Summary)
	if members := (&Report{Components: []Component{*worst}}).DescribeUnhealthy(); members != "" {
		what += "; " + members
	}
	return problem.New(code, "%s", what)
}

// Blocked returns a problem if the network blocks allowed connections, and otherwise nil.
func (i Isolation) Blocked() *problem.Problem {
	if i.Reason != v1alpha1.ReasonAllowedTrafficBlocked {
		return nil
	}
	return problem.New(problem.NetBlocked, "%s", i.Message)
}

// worstComponent returns the first component that does not work, or else the first that is degraded.
func (r *Report) worstComponent() *Component {
	var worst *Component
	for i, c := range r.Components {
		if c.Health == v1alpha1.Unhealthy || c.Health == v1alpha1.Unknown {
			return &r.Components[i]
		}
		if c.Health == v1alpha1.Degraded && worst == nil {
			worst = &r.Components[i]
		}
	}
	return worst
}

// DescribeUnhealthy lists the members that are not healthy, each with its message.
func (r *Report) DescribeUnhealthy() string {
	var list []string
	for _, c := range r.Components {
		found := false
		for _, m := range c.Members {
			if m.Health != v1alpha1.Healthy {
				found = true
				list = append(list, fmt.Sprintf("%s is %s (%s)", m.Name, strings.ToLower(string(m.Health)), m.Message))
			}
		}
		if !found && c.Health != v1alpha1.Healthy {
			list = append(list, fmt.Sprintf("%s is %s (%s)", c.Title, strings.ToLower(string(c.Health)), c.Summary))
		}
	}
	return strings.Join(list, "; ")
}
