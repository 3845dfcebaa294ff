package controllers

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

var rollStart = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

// rollStep runs roll once on three etcd members and returns the members that it left
// and the leader that it moved the leadership away from.
func rollStep(t *testing.T, revisions, unhealthy string, set appsv1.StatefulSetStatus) (left string, movedFrom string) {
	t.Helper()
	scheme := runtime.NewScheme()
	require.NoError(t, corev1.AddToScheme(scheme))
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	builder := fake.NewClientBuilder().WithScheme(scheme)
	verdicts := health.Component{Name: naming.Etcd}
	for i, revision := range strings.Fields(revisions) {
		name := naming.Member(naming.Etcd, int32(i+1))
		pod := &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{
				Namespace:         "paws",
				Name:              name,
				Labels:            naming.Selector(env, naming.Etcd),
				CreationTimestamp: metav1.NewTime(rollStart),
			},
			Status: corev1.PodStatus{
				Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}},
			},
		}
		pod.Labels["controller-revision-hash"] = revision
		builder = builder.WithObjects(pod)
		member := health.Member{Name: name, Health: v1alpha1.Healthy}
		if name == unhealthy {
			member.Health = v1alpha1.Unhealthy
		}
		verdicts.Members = append(verdicts.Members, member)
	}
	api := builder.Build()
	r := &Reconciler{
		Client:   api,
		Recorder: events.NewFakeRecorder(5),
		Watcher:  observer.NewWatcher(nil),
		applier:  newApplier(api),
	}
	s := probedScope(env, &observer.Snapshot{
		Report: health.Report{Time: rollStart.Add(time.Minute), Components: []health.Component{verdicts}},
	})
	desired := &appsv1.StatefulSet{
		ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "etcd", Generation: 2},
		Spec:       appsv1.StatefulSetSpec{Replicas: ptr.To(int32(3))}, Status: set,
	}
	_, err := r.roll(t.Context(), s, rolling{
		set: desired, component: naming.Etcd, leader: "etcd-1",
		handOver: func(leader string) error {
			movedFrom = leader
			return nil
		},
	})
	require.NoError(t, err)
	pods := &corev1.PodList{}
	require.NoError(t, api.List(context.Background(), pods, client.InNamespace("paws")))
	var names []string
	for i := range pods.Items {
		names = append(names, pods.Items[i].Name)
	}
	return strings.Join(names, " "), movedFrom
}

func TestRoll(t *testing.T) {
	observed := appsv1.StatefulSetStatus{ObservedGeneration: 2, UpdateRevision: "new"}
	for name, c := range map[string]struct {
		revisions, unhealthy string
		status               appsv1.StatefulSetStatus
		left, movedFrom      string
	}{
		"restarts one replica first":              {"old old old", "", observed, "etcd-1 etcd-2", ""},
		"moves the leadership before the leader":  {"old new new", "", observed, "etcd-1 etcd-2 etcd-3", "etcd-1"},
		"waits for an unhealthy member":           {"old old new", "etcd-3", observed, "etcd-1 etcd-2 etcd-3", ""},
		"changes nothing when all are up to date": {"new new new", "", observed, "etcd-1 etcd-2 etcd-3", ""},
		"waits until Kubernetes observed the change": {
			"old old old", "", appsv1.StatefulSetStatus{ObservedGeneration: 1}, "etcd-1 etcd-2 etcd-3", "",
		},
	} {
		t.Run(name, func(t *testing.T) {
			left, movedFrom := rollStep(t, c.revisions, c.unhealthy, c.status)
			require.Equal(t, c.left, left)
			require.Equal(t, c.movedFrom, movedFrom)
		})
	}
}

func TestRestartPending_RestartsReplicasBeforeTheLeader(t *testing.T) {
	var requests []string
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		requests = append(requests, request.URL.Path)
	}))
	defer server.Close()
	o := observer.New(nil, nil)
	o.Postgres.URL = func(_, member string) string { return server.URL + "/" + member }
	r := &Reconciler{Observer: o}
	for _, pending := range [][]bool{{true, true, false}, {true, false, false}, {false, false, false}} {
		env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws"}}
		s := probedScope(env, &observer.Snapshot{})
		verdicts := health.Component{Name: naming.Postgres}
		for i, p := range pending {
			name := naming.Member(naming.Postgres, int32(i+1))
			verdicts.Members = append(verdicts.Members, health.Member{Name: name, Health: v1alpha1.Healthy})
			s.snapshot.Postgres.Members = append(s.snapshot.Postgres.Members, patroni.MemberFacts{Name: name, PendingRestart: p})
		}
		s.snapshot.Report.Components = []health.Component{verdicts}
		_, err := r.restartPending(t.Context(), s, "patroni-1")
		require.NoError(t, err)
	}
	require.Equal(t, []string{"/patroni-2/restart", "/patroni-1/switchover"}, requests)
}
