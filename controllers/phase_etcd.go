package controllers

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// reconcileEtcd runs the etcd cluster, changes its membership one member at a time, and restarts
// outdated members.
func (r *Reconciler) reconcileEtcd(ctx context.Context, s *scope) (result, error) {
	env := s.env.DeepCopy()
	if err := r.applyAll(ctx, s, etcd.Network(env)); err != nil {
		return result{}, err
	}
	live, err := r.statefulSet(ctx, env.Namespace, naming.StatefulSet(naming.Etcd))
	if err != nil {
		return result{}, err
	}
	image := or(env.Spec.Etcd.Image, r.Images.Etcd)
	if live == nil {
		bootstrap := etcd.BootstrapMap(env, etcd.NewCluster(env.Spec.Etcd.Replicas))
		if err := r.applyOne(ctx, s, bootstrap); err != nil {
			return result{}, err
		}
		return progressing(0, "starting etcd"),
			r.applyOne(ctx, s, etcd.StatefulSet(env, image, env.Spec.Etcd.Replicas, s.trust()))
	}
	var found result
	pods := *live.Spec.Replicas
	if s.snapshot != nil {
		if pods, found, err = r.scaleEtcd(ctx, s, pods); err != nil {
			return found, err
		}
	}
	size := &env.Spec.Etcd.Storage.Size
	if *size, err = r.storageSize(ctx, s, naming.Etcd, live, *size); err != nil {
		return found, err
	}
	if err := r.applyOne(ctx, s, etcd.StatefulSet(env, image, pods, s.trust())); err != nil {
		return found, err
	}
	if err := r.secureEtcd(ctx, s); err != nil {
		return found, err
	}
	rolled, err := r.roll(ctx, s, rolling{
		set: live, component: naming.Etcd, leader: etcdLeader(s),
		handOver: func(leader string) error { return r.moveEtcdLeader(ctx, s, leader) },
	})
	found.add(rolled)
	if err != nil || len(found.progress) > 0 || s.snapshot == nil {
		return found, err
	}
	defragmented, err := r.defragmentEtcd(ctx, s)
	found.add(defragmented)
	return found, err
}

// defragmentEtcd gives unused space of etcd's files back to the disk, and ends the alarm of a full file.
func (r *Reconciler) defragmentEtcd(ctx context.Context, s *scope) (result, error) {
	facts := s.snapshot.Etcd
	ordinal := etcd.Fragmented(s.env.Spec.Etcd.Replicas, facts)
	full := etcd.Full(facts) && etcdLeader(s) != ""
	if ordinal == 0 && !full {
		return result{}, nil
	}
	r.Watcher.ProbeNow(client.ObjectKeyFromObject(s.env))
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	if ordinal == 0 {
		return progressing(2*time.Second, "etcd: making room for writes"),
			r.Observer.Etcd.Relieve(ctx, s.env.Namespace, leaderOrdinal(facts), facts)
	}
	return progressing(2*time.Second, "etcd: defragmenting %s", naming.Member(naming.Etcd, ordinal)),
		r.Observer.Etcd.Defragment(ctx, s.env.Namespace, ordinal)
}

// secureEtcd turns authentication on once etcd has a leader to store the users.
func (r *Reconciler) secureEtcd(ctx context.Context, s *scope) error {
	if etcdLeader(s) == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	return r.Observer.Etcd.Secure(ctx, s.env.Namespace, leaderOrdinal(s.snapshot.Etcd), etcd.Users(
		s.secrets.Password(naming.KeyEtcdRootPassword), s.secrets.Password(naming.KeyEtcdPatroniPassword),
		s.secrets.Password(naming.KeyEtcdAppPassword), patroni.Prefix))
}

// scaleEtcd takes the next step towards the wanted membership. It returns how many pods the StatefulSet
// must have now.
func (r *Reconciler) scaleEtcd(ctx context.Context, s *scope, pods int32) (int32, result, error) {
	step, replacing, err := r.nextEtcdStep(ctx, s, pods)
	switch {
	case err != nil || step.Action == etcd.ActionNone:
		return pods, result{}, err
	case step.Action == etcd.ActionWait:
		if !replacing && step.MemberID == 0 && pods == s.env.Spec.Etcd.Replicas {
			return pods, result{}, nil
		}
		return pods, progressing(2*time.Second, "etcd: waiting, %s", step.Why), nil
	}
	r.Watcher.ProbeNow(client.ObjectKeyFromObject(s.env))
	action, member := strings.ToLower(string(step.Action)), naming.Member(naming.Etcd, step.Ordinal)
	found := progressing(time.Second, "etcd: %s %s", action, member)
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	pods, err = r.changeMembership(ctx, s, step, pods)
	return pods, found, err
}

// nextEtcdStep decides on the next change of the membership, and reports whether it replaces a member
// that lost its data.
func (r *Reconciler) nextEtcdStep(ctx context.Context, s *scope, pods int32) (etcd.Step, bool, error) {
	list, err := r.members(ctx, s.env, naming.Etcd)
	if err != nil {
		return etcd.Step{}, false, err
	}
	step, replacing := etcd.ReplaceLost(s.env.Namespace, etcd.LostData(list), s.snapshot.Etcd)
	if !replacing {
		step = etcd.NextStep(s.env.Namespace, s.env.Spec.Etcd.Replicas, pods, s.snapshot.Etcd)
	}
	if step.Action != etcd.ActionWait || step.MemberID == 0 {
		return step, replacing, nil
	}
	// A learner has not started. If the operator ended after it had added the member and before it wrote
	// the settings for the pod, the pod still needs them.
	written, err := r.hasIdentity(ctx, s.env.Namespace, step)
	if err == nil && !written {
		step.Action = etcd.ActionRestart
	}
	return step, replacing, err
}

// changeMembership carries out a step and returns how many pods there must be now. The failpoints are
// where the operator can end between two parts of a step.
func (r *Reconciler) changeMembership(ctx context.Context, s *scope, step etcd.Step, pods int32) (int32, error) {
	env, membership, via := s.env, s.snapshot.Etcd.Membership, leaderOrdinal(s.snapshot.Etcd)
	switch step.Action {
	case etcd.ActionAdd:
		err := r.Observer.Etcd.Add(ctx, env.Namespace, via, step.Ordinal)
		r.failpoint(failMemberAdded)
		return pods, err
	case etcd.ActionGrow:
		err := r.applyBootstrap(ctx, s, etcd.Joining(env.Namespace, membership))
		r.failpoint(failGrowthTold)
		return step.Ordinal, err
	case etcd.ActionRestart:
		member := naming.Member(naming.Etcd, step.Ordinal)
		r.Recorder.Eventf(env, nil, corev1.EventTypeWarning, "Replacing", "Replace",
			"%s lost its data and joins etcd again", member)
		if err := r.applyBootstrap(ctx, s, etcd.Joining(env.Namespace, membership)); err != nil {
			return pods, err
		}
		r.failpoint(failReplaceTold)
		return pods, r.deletePod(ctx, env.Namespace, member)
	case etcd.ActionPromote:
		return pods, r.promoteEtcd(ctx, s, step.MemberID)
	case etcd.ActionRemove:
		err := r.Observer.Etcd.Remove(ctx, env.Namespace, via, step.MemberID)
		r.failpoint(failMemberRemoved)
		return pods, err
	case etcd.ActionShrink:
		return step.Ordinal, nil
	}
	return pods, nil
}

// applyBootstrap writes how members start, and keeps the scripts of pods of earlier releases.
func (r *Reconciler) applyBootstrap(ctx context.Context, s *scope, bootstrap etcd.Bootstrap) error {
	before := &corev1.ConfigMap{}
	err := r.Direct.Get(ctx, types.NamespacedName{Namespace: s.env.Namespace, Name: etcd.ConfigMap}, before)
	if client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("read the settings of etcd's members: %w", err)
	}
	return r.applyOne(ctx, s, etcd.BootstrapMap(s.env, bootstrap).WithData(etcd.EarlierScripts(before.Data)))
}

// promoteEtcd makes a learner a voter. Its settings for joining are removed first: a voter that lost its
// data could otherwise join again under the same identity, if the operator ended in between.
func (r *Reconciler) promoteEtcd(ctx context.Context, s *scope, member uint64) error {
	joined := etcd.Joined(s.env.Namespace, s.snapshot.Etcd.Membership)
	if err := r.applyBootstrap(ctx, s, joined); err != nil {
		return err
	}
	r.failpoint(failPromotionTold)
	err := r.Observer.Etcd.Promote(ctx, s.env.Namespace, leaderOrdinal(s.snapshot.Etcd), member)
	if errors.Is(err, etcd.ErrNotReady) {
		return nil
	}
	r.failpoint(failMemberPromoted)
	return err
}

// hasIdentity reports whether the settings of etcd's members have the learner's identity.
func (r *Reconciler) hasIdentity(ctx context.Context, namespace string, step etcd.Step) (bool, error) {
	bootstrap := &corev1.ConfigMap{}
	if err := r.Direct.Get(ctx, types.NamespacedName{Namespace: namespace, Name: etcd.ConfigMap}, bootstrap); err != nil {
		return false, fmt.Errorf("read the settings of etcd's members: %w", err)
	}
	return etcd.HasIdentity(bootstrap.Data, step.Ordinal, step.MemberID), nil
}

// leaderOrdinal returns the ordinal of etcd's leader, or 1 if it is unknown. Changes of the membership go
// to the leader: another member would forward a promotion without the user's identity, which the leader
// refuses.
func leaderOrdinal(facts etcd.Facts) int32 { return max(facts.Leader(), 1) }

func etcdLeader(s *scope) string {
	if s.snapshot == nil || s.snapshot.Etcd.Leader() == 0 {
		return ""
	}
	return s.snapshot.Etcd.Members[s.snapshot.Etcd.Leader()-1].Name
}

func (r *Reconciler) moveEtcdLeader(ctx context.Context, s *scope, leader string) error {
	var via int32
	var to uint64
	for i, m := range s.snapshot.Etcd.Members {
		switch {
		case m.Name == leader:
			via = int32(i) + 1
		case m.Err == "" && !m.Learner:
			to = m.ID
		}
	}
	return r.Observer.Etcd.MoveLeader(ctx, s.env.Namespace, via, to)
}

// statefulSet reads a StatefulSet. It returns nil if there is none.
func (r *Reconciler) statefulSet(ctx context.Context, namespace, name string) (*appsv1.StatefulSet, error) {
	live := &appsv1.StatefulSet{}
	err := r.Get(ctx, types.NamespacedName{Namespace: namespace, Name: name}, live)
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read the StatefulSet %s: %w", name, err)
	}
	return live, nil
}
