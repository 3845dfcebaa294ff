package etcd

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/member/etcdpod"
	"github.com/paws360/pawskind/internal/naming"
)

// Action is one change of the membership or of the number of pods.
type Action string

// Actions that scale a cluster. They are taken one at a time.
const (
	// ActionNone: pods and membership match the spec.
	ActionNone Action = "None"
	// ActionAdd adds the member of Ordinal to the cluster as a learner.
	ActionAdd Action = "Add"
	// ActionGrow starts the pods up to Ordinal.
	ActionGrow Action = "Grow"
	// ActionPromote makes the learner MemberID a voting member.
	ActionPromote Action = "Promote"
	// ActionRemove removes MemberID, of Ordinal, from the cluster.
	ActionRemove Action = "Remove"
	// ActionRestart restarts the pod of Ordinal with its new identity.
	ActionRestart Action = "Restart"
	// ActionShrink stops the pods above Ordinal.
	ActionShrink Action = "Shrink"
	// ActionWait: the cluster must not be changed now.
	ActionWait Action = "Wait"
)

// Step is the next action and its target.
type Step struct {
	Action   Action
	Ordinal  int32
	MemberID uint64
	Why      string
}

// LostData returns the ordinals of members that cannot start because their data is gone.
// A pod keeps its last termination message after the container has rejoined, so running containers are skipped.
func LostData(list []corev1.Pod) []int32 {
	var lost []int32
	for i := range list {
		pod := &list[i]
		for _, c := range pod.Status.ContainerStatuses {
			for _, end := range []*corev1.ContainerStateTerminated{c.State.Terminated, c.LastTerminationState.Terminated} {
				if end != nil && c.State.Running == nil && strings.Contains(end.Message, etcdpod.Lost) {
					lost = append(lost, podOrdinal(pod.Name))
				}
			}
		}
	}
	slices.Sort(lost)
	return slices.Compact(lost)
}

func podOrdinal(name string) int32 {
	var ordinal int32
	_, _ = fmt.Sscanf(name, "etcd-%d", &ordinal)
	return ordinal
}

// ReplaceLost returns the next step for members whose data is gone, and false if there are none. Such a member
// is removed and added again as a learner with a new identity (etcd documentation, "Replacing a failed member").
func ReplaceLost(namespace string, lost []int32, facts Facts) (Step, bool) {
	if len(lost) == 0 || len(facts.Membership) == 0 {
		return Step{}, false
	}
	ordinal := lost[0]
	name := naming.Member(naming.Etcd, ordinal)
	old := slices.IndexFunc(facts.Membership, func(m Member) bool { return ordinalOf(namespace, m) == ordinal })
	switch {
	case old >= 0 && facts.Membership[old].Learner:
		return Step{Action: ActionRestart, Ordinal: ordinal, MemberID: facts.Membership[old].ID}, true
	case !facts.othersUp(namespace, ordinal):
		return Step{Action: ActionWait, Ordinal: ordinal, Why: name + " lost its data, and another member is down"}, true
	case old >= 0:
		return Step{Action: ActionRemove, Ordinal: ordinal, MemberID: facts.Membership[old].ID}, true
	}
	return Step{Action: ActionAdd, Ordinal: ordinal}, true
}

// othersUp reports whether every listed member except the given one answered and knows a leader.
func (f Facts) othersUp(namespace string, ordinal int32) bool {
	for _, m := range f.Membership {
		o := ordinalOf(namespace, m)
		if o == ordinal {
			continue
		}
		if answer, ok := f.Member(naming.Member(naming.Etcd, o)); !ok || answer.Err != "" || answer.LeaderID == 0 {
			return false
		}
	}
	return true
}

// NextStep returns the next step towards the desired number of members. pods is the replica count of the
// StatefulSet. New members join as learners and are promoted once they have caught up, so a member never counts
// for the quorum before it can vote (etcd documentation, "Learner"). Members are removed before their pod stops.
func NextStep(namespace string, desired, pods int32, facts Facts) Step {
	members := facts.Membership
	if len(members) == 0 {
		return Step{Action: ActionWait, Why: "no member answers with the member list"}
	}
	for _, m := range members {
		if m.Learner {
			return stepForLearner(namespace, desired, pods, m, facts)
		}
	}
	if extra, ordinal, ok := highestAbove(namespace, desired, members); ok {
		if !facts.AllUp(desired) {
			return Step{Action: ActionWait, Why: "a remaining member is not healthy"}
		}
		return Step{Action: ActionRemove, MemberID: extra.ID, Ordinal: ordinal}
	}
	if pods > desired {
		return Step{Action: ActionShrink, Ordinal: desired}
	}
	if int32(len(members)) < desired {
		if !facts.AllUp(int32(len(members))) {
			return Step{Action: ActionWait, Why: "a member is down: no member is added"}
		}
		return Step{Action: ActionAdd, Ordinal: lowestMissing(namespace, desired, members)}
	}
	if pods < desired {
		return Step{Action: ActionGrow, Ordinal: desired}
	}
	return Step{Action: ActionNone}
}

func stepForLearner(namespace string, desired, pods int32, learner Member, facts Facts) Step {
	ordinal := ordinalOf(namespace, learner)
	if ordinal > desired { // a learner has no vote, so it can be removed even if it never started
		return Step{Action: ActionRemove, Ordinal: ordinal, MemberID: learner.ID}
	}
	if pods < ordinal {
		return Step{Action: ActionGrow, Ordinal: ordinal, MemberID: learner.ID}
	}
	if m, ok := facts.Member(naming.Member(naming.Etcd, ordinal)); ok && m.Err == "" {
		return Step{Action: ActionPromote, Ordinal: ordinal, MemberID: learner.ID}
	}
	return Step{
		Action:   ActionWait,
		Ordinal:  ordinal,
		MemberID: learner.ID,
		Why:      fmt.Sprintf("learner %s has not started yet", naming.Member(naming.Etcd, ordinal)),
	}
}

func highestAbove(namespace string, desired int32, members []Member) (member Member, ordinal int32, found bool) {
	for _, m := range members {
		if o := ordinalOf(namespace, m); o > desired && o > ordinal {
			member, ordinal, found = m, o, true
		}
	}
	return member, ordinal, found
}

func lowestMissing(namespace string, desired int32, members []Member) int32 {
	have := map[int32]bool{}
	for _, m := range members {
		have[ordinalOf(namespace, m)] = true
	}
	for o := int32(1); o <= desired; o++ {
		if !have[o] {
			return o
		}
	}
	return desired
}

// ordinalOf returns the ordinal in a member's peer URL, or 0 if the URL is not of this cluster. It does not use
// the name: an added member has none before its first start.
func ordinalOf(namespace string, m Member) int32 {
	for _, url := range m.PeerURLs {
		var ordinal int32
		host := strings.TrimPrefix(url, "https://")
		if n, _ := fmt.Sscanf(host, "etcd-%d.", &ordinal); n == 1 && url == PeerURL(namespace, ordinal) {
			return ordinal
		}
	}
	return 0
}

// Joining returns the bootstrap for the listed members, with the identity of the learner that is to start.
func Joining(namespace string, members []Member) Bootstrap {
	b := Bootstrap{Existing: true, Identities: map[string]string{}}
	for _, m := range members {
		o := ordinalOf(namespace, m)
		if o == 0 {
			continue
		}
		b.Ordinals = append(b.Ordinals, o)
		if m.Learner {
			b.Identities[naming.Member(naming.Etcd, o)] = fmt.Sprintf("%x", m.ID)
		}
	}
	return b
}

// Joined returns the bootstrap for a cluster in which every member votes. It has no identities: a member that
// starts without data has lost it.
func Joined(namespace string, members []Member) Bootstrap {
	b := Joining(namespace, members)
	b.Identities = map[string]string{}
	return b
}
