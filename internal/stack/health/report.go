// Package health defines the form of verdicts on health. Each technology's package makes its own verdicts. The status
// conditions, the query API and the CLI all show these, so nothing is judged twice.
package health

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// Member is the verdict on one server or app pod.
type Member struct {
	Component string          `json:"component"`
	Name      string          `json:"name"`
	Role      string          `json:"role,omitempty"`
	Health    v1alpha1.Health `json:"health"`
	// Version is the product and the version that a server of PostgreSQL or Redis reports, such as "Valkey 8.1.1".
	Version string `json:"version,omitempty"`
	// LagSeconds is the replay lag of a replica; nil for other members, or if it is unknown.
	LagSeconds *float64 `json:"lagSeconds,omitempty"`
	Message    string   `json:"message,omitempty"`
}

// Component is the verdict on one component and its members.
type Component struct {
	Name string `json:"name"`
	// Title is the component's name in output for people, such as "etcd Cluster".
	Title  string          `json:"title"`
	Health v1alpha1.Health `json:"health"`
	// Reason is a condition reason of package v1alpha1.
	Reason string `json:"reason"`
	// Summary is one line of facts, such as "3/3 healthy, quorum OK, size: 45 MB".
	Summary string   `json:"summary"`
	Members []Member `json:"members"`
}

// Degrade adds what keeps a component whose members work from serving apps. It does not become unhealthy, because the
// operator must go on to apply the setting that ends this.
func (c *Component) Degrade(reason, text string) {
	if c.Health == v1alpha1.Healthy || c.Health == v1alpha1.Degraded {
		c.Health, c.Reason, c.Summary = v1alpha1.Degraded, reason, c.Summary+"; "+text
	}
}

// Report is the result of one probe of a whole environment.
type Report struct {
	Environment string          `json:"environment"`
	Namespace   string          `json:"namespace"`
	Time        time.Time       `json:"time"`
	Overall     v1alpha1.Health `json:"overall"`
	// Synchronous reports whether commits reach a standby before they are acknowledged.
	Synchronous Synchronous `json:"synchronousReplication"`
	// Failover reports whether a failover would work now.
	Failover Failover `json:"failover"`
	// Isolation reports whether the cluster's network enforces policies.
	Isolation Isolation `json:"networkIsolation"`
	// Leader and RedisMaster are member names; empty when there is none.
	Leader      string      `json:"leader,omitempty"`
	RedisMaster string      `json:"redisMaster,omitempty"`
	Components  []Component `json:"components"`
	// Gap is the last interruption of the machine within the last hour; nil if there was none.
	Gap *Gap `json:"gap,omitempty"`
	// DurationSeconds is how long the probe took.
	DurationSeconds float64 `json:"durationSeconds"`
}

// Synchronous is the verdict on synchronous replication.
type Synchronous struct {
	Active  bool   `json:"active"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
	// Waiting are standbys that stream but do not count for the quorum yet. If the leader fails now, the election may
	// have to wait until it returns.
	Waiting []string `json:"waiting,omitempty"`
}

// Failover is the verdict on whether a standby would take over if a leader failed now.
type Failover struct {
	Ready   bool   `json:"ready"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// Pending reports whether there is a standby to wait for. There is none with single members, and an older operator
// gives no verdict.
func (f Failover) Pending() bool {
	return !f.Ready && f.Reason != v1alpha1.ReasonSingleMember && f.Reason != ""
}

// Isolation is the verdict on whether the network blocks what no NetworkPolicy allows. It does not affect the health of
// components.
type Isolation struct {
	// Enforced is Unknown while it cannot be tested.
	Enforced metav1.ConditionStatus `json:"enforced"`
	Reason   string                 `json:"reason"`
	Message  string                 `json:"message"`
}

// Worst returns the worst of the verdicts, in the order Unhealthy, Unknown, Degraded, Healthy. Without verdicts it is
// Healthy.
func Worst(verdicts ...v1alpha1.Health) v1alpha1.Health {
	rank := map[v1alpha1.Health]int{
		v1alpha1.Healthy: 0, v1alpha1.Degraded: 1, v1alpha1.Unknown: 2, v1alpha1.Unhealthy: 3,
	}
	worst := v1alpha1.Healthy
	for _, v := range verdicts {
		if v != "" && rank[v] > rank[worst] {
			worst = v
		}
	}
	return worst
}

// Healthy returns the number of healthy members, and of all members.
func (r *Report) Healthy() (healthy, all int) {
	for _, c := range r.Components {
		for _, m := range c.Members {
			all++
			if m.Health == v1alpha1.Healthy {
				healthy++
			}
		}
	}
	return healthy, all
}

// LagClass returns the class of a replication lag in seconds. The limits are those of addendum §5: below 1 s is
// healthy, 5 s and more is unhealthy.
func LagClass(seconds float64) string {
	switch {
	case seconds < 1:
		return "<1s"
	case seconds < 5:
		return "<5s"
	default:
		return ">=5s"
	}
}
