package controllers

import (
	"context"
	"fmt"
	"net"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/etcd"
)

// membershipAPI accepts every change of an etcd cluster's membership and lists them.
type membershipAPI struct {
	etcdserverpb.UnimplementedClusterServer
	etcdserverpb.UnimplementedAuthServer
	changes []string
}

func (m *membershipAPI) Authenticate(
	context.Context, *etcdserverpb.AuthenticateRequest,
) (*etcdserverpb.AuthenticateResponse, error) {
	return &etcdserverpb.AuthenticateResponse{Token: "token"}, nil
}

func (m *membershipAPI) MemberAdd(
	_ context.Context, r *etcdserverpb.MemberAddRequest,
) (*etcdserverpb.MemberAddResponse, error) {
	m.changes = append(m.changes, fmt.Sprintf("add %s learner=%t", r.PeerURLs[0], r.IsLearner))
	return &etcdserverpb.MemberAddResponse{}, nil
}

func (m *membershipAPI) MemberPromote(
	_ context.Context, r *etcdserverpb.MemberPromoteRequest,
) (*etcdserverpb.MemberPromoteResponse, error) {
	m.changes = append(m.changes, fmt.Sprintf("promote %d", r.ID))
	return &etcdserverpb.MemberPromoteResponse{}, nil
}

func (m *membershipAPI) MemberRemove(
	_ context.Context, r *etcdserverpb.MemberRemoveRequest,
) (*etcdserverpb.MemberRemoveResponse, error) {
	m.changes = append(m.changes, fmt.Sprintf("remove %d", r.ID))
	return &etcdserverpb.MemberRemoveResponse{}, nil
}

// membershipObserver returns an observer whose requests to etcd reach the fake API.
func membershipObserver(t *testing.T, api *membershipAPI) *observer.Observer {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	server := grpc.NewServer()
	etcdserverpb.RegisterClusterServer(server, api)
	etcdserverpb.RegisterAuthServer(server, api)
	go func() { _ = server.Serve(listener) }()
	t.Cleanup(server.Stop)
	o := observer.New(nil, nil)
	o.Etcd.Endpoint = func(string, int32) string { return "http://" + listener.Addr().String() }
	o.Etcd.Use("paws", 1, etcd.Access{Passwords: []string{"secret"}, Version: "1"})
	return o
}

// etcdFacts describes members 1 to n; the last one can be a learner, which may not run yet.
func etcdFacts(n int32, learner, running bool) etcd.Facts {
	var facts etcd.Facts
	for o := int32(1); o <= n; o++ {
		last := o == n
		facts.Membership = append(facts.Membership, etcd.Member{
			ID: uint64(o), PeerURLs: []string{etcd.PeerURL("paws", o)}, Learner: learner && last,
		})
		if !last || running {
			member := etcd.MemberFacts{Name: naming.Member(naming.Etcd, o), ID: uint64(o), LeaderID: 1}
			facts.Members = append(facts.Members, member)
		}
	}
	return facts
}

func TestScaleEtcd(t *testing.T) {
	for name, c := range map[string]struct {
		facts    etcd.Facts
		desired  int32
		pods     int32
		wantPods int32
		changes  []string
		progress []string
	}{
		"adds a learner before its pod": {
			facts: etcdFacts(3, false, true), desired: 5, pods: 3, wantPods: 3,
			changes: []string{"add " + etcd.PeerURL("paws", 4) + " learner=true"}, progress: []string{"etcd: add etcd-4"},
		},
		"starts the learner's pod": {
			facts: etcdFacts(4, true, false), desired: 5, pods: 3, wantPods: 4, progress: []string{"etcd: grow etcd-4"},
		},
		"promotes a learner that runs": {
			facts: etcdFacts(4, true, true), desired: 4, pods: 4, wantPods: 4,
			changes: []string{"promote 4"}, progress: []string{"etcd: promote etcd-4"},
		},
		"removes a member before its pod": {
			facts: etcdFacts(5, false, true), desired: 3, pods: 5, wantPods: 5,
			changes: []string{"remove 5"}, progress: []string{"etcd: remove etcd-5"},
		},
		"stops the pods of removed members": {
			facts: etcdFacts(3, false, true), desired: 3, pods: 5, wantPods: 3, progress: []string{"etcd: shrink etcd-3"},
		},
		"changes nothing when the size is right": {
			facts: etcdFacts(3, false, true), desired: 3, pods: 3, wantPods: 3,
		},
	} {
		t.Run(name, func(t *testing.T) {
			env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
			env.Spec.Etcd.Replicas = c.desired
			api, membership := fakeClient(t, env).Build(), &membershipAPI{}
			r := &Reconciler{
				Client: api, Direct: api, applier: newApplier(api), Watcher: observer.NewWatcher(nil),
				Observer: membershipObserver(t, membership),
			}
			s := &scope{env: env, result: result{snapshot: &observer.Snapshot{Etcd: c.facts}}}
			pods, found, err := r.scaleEtcd(t.Context(), s, c.pods)
			require.NoError(t, err)
			require.Equal(t, c.wantPods, pods)
			require.Equal(t, c.changes, membership.changes)
			require.Equal(t, c.progress, found.progress)
		})
	}
}

func TestScaleEtcd_GivesAJoiningMemberItsIdentityBeforeItsPodStarts(t *testing.T) {
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	env.Spec.Etcd.Replicas = 4
	api := fakeClient(t, env).Build()
	r := &Reconciler{Client: api, Direct: api, applier: newApplier(api), Watcher: observer.NewWatcher(nil)}
	s := &scope{env: env, result: result{snapshot: &observer.Snapshot{Etcd: etcdFacts(4, true, false)}}}
	_, _, err := r.scaleEtcd(t.Context(), s, 3)
	require.NoError(t, err)
	settings := &corev1.ConfigMap{}
	require.NoError(t, api.Get(t.Context(), client.ObjectKey{Namespace: "paws", Name: etcd.ConfigMap}, settings))
	require.True(t, etcd.HasIdentity(settings.Data, 4, 4))
}
