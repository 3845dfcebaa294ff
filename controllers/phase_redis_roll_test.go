package controllers

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// redisRoll is the state from which rollRedis takes one step. The master is redis-1.
type redisRoll struct {
	outdated, ending []string
	change           func(sentinel1 *redis.SentinelFacts)
}

// step returns the pod that rollRedis deleted, and whether it began a handover.
func (c redisRoll) step(t *testing.T) (deleted string, handedOver bool) {
	t.Helper()
	env := &v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: "paws", Name: "paws360"}}
	env.Spec.Redis.Replicas, env.Spec.Redis.Sentinels = 3, 3
	facts := redis.Facts{Servers: []redis.ServerFacts{{Name: "redis-1", Role: "master"}}}
	for _, name := range []string{"sentinel-1", "sentinel-2", "sentinel-3"} {
		facts.Sentinels = append(facts.Sentinels, redis.SentinelFacts{Name: name, Master: "redis-1", Flags: "master"})
	}
	if c.change != nil {
		c.change(&facts.Sentinels[0])
	}
	report := health.Report{Time: rollStart.Add(time.Minute), RedisMaster: "redis-1"}
	var pods []client.Object
	var sets []*appsv1.StatefulSet
	for _, component := range []string{naming.Redis, naming.Sentinel} {
		verdicts := health.Component{Name: component}
		for ordinal := int32(1); ordinal <= 3; ordinal++ {
			pod := c.pod(env, component, ordinal)
			pods = append(pods, pod)
			verdict := health.Member{Name: pod.Name, Health: v1alpha1.Healthy}
			if pod.Name == "sentinel-1" && c.change != nil {
				verdict.Health = v1alpha1.Degraded
			}
			verdicts.Members = append(verdicts.Members, verdict)
		}
		report.Components = append(report.Components, verdicts)
		sets = append(sets, &appsv1.StatefulSet{
			Spec:   appsv1.StatefulSetSpec{Replicas: ptr.To(int32(3))},
			Status: appsv1.StatefulSetStatus{UpdateRevision: "new"},
		})
	}
	var asked atomic.Bool
	prober := redis.NewProber()
	prober.Address = func(string, string, int32, int) string { asked.Store(true); return "127.0.0.1:0" }
	api := fake.NewClientBuilder().WithObjects(pods...).Build()
	r := &Reconciler{
		Client: api, Recorder: events.NewFakeRecorder(5), Watcher: observer.NewWatcher(nil), applier: newApplier(api),
		Observer: &observer.Observer{Redis: prober},
	}
	s := probedScope(env, &observer.Snapshot{Report: report, Redis: facts})
	_, err := r.rollRedis(t.Context(), s, sets[0], sets[1])
	require.Equal(t, asked.Load(), err != nil, "only a handover fails, because no member answers: %v", err)
	var gone []string
	for _, pod := range pods {
		if api.Get(t.Context(), client.ObjectKeyFromObject(pod), &corev1.Pod{}) != nil {
			gone = append(gone, pod.GetName())
		}
	}
	return strings.Join(gone, " "), asked.Load()
}

func (c redisRoll) pod(env *v1alpha1.PawsEnvironment, component string, ordinal int32) *corev1.Pod {
	pod := &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: env.Namespace, Name: naming.Member(component, ordinal), Labels: naming.Selector(env, component),
		},
		Status: corev1.PodStatus{Conditions: []corev1.PodCondition{{Type: corev1.PodReady, Status: corev1.ConditionTrue}}},
	}
	pod.Labels[appsv1.ControllerRevisionHashLabelKey] = "new"
	if slices.Contains(c.outdated, pod.Name) {
		pod.Labels[appsv1.ControllerRevisionHashLabelKey] = "old"
	}
	if slices.Contains(c.ending, pod.Name) {
		pod.DeletionTimestamp, pod.Finalizers = ptr.To(metav1.NewTime(rollStart)), []string{"test/ending"}
	}
	return pod
}

func TestRollRedis(t *testing.T) {
	failingOver := func(s *redis.SentinelFacts) { s.Flags = "master,failover_in_progress" }
	stuck := func(s *redis.SentinelFacts) { s.Master = "redis-2" }
	names := strings.Fields
	for name, c := range map[string]struct {
		redisRoll
		deleted    string
		handedOver bool
	}{
		"a replica and a Sentinel restart together": {
			redisRoll{outdated: names("redis-1 redis-2 sentinel-1 sentinel-2")}, "redis-2 sentinel-2", false,
		},
		"the last Sentinel restarts before the handover": {
			redisRoll{outdated: names("redis-1 sentinel-1")}, "sentinel-1", false,
		},
		"no handover while a Sentinel ends": {redisRoll{outdated: names("redis-1"), ending: names("sentinel-1")}, "", false},
		"the handover comes last":           {redisRoll{outdated: names("redis-1")}, "", true},
		"a Sentinel may end its failover":   {redisRoll{outdated: names("sentinel-1"), change: failingOver}, "", false},
		"a stuck Sentinel restarts":         {redisRoll{change: stuck}, "sentinel-1", false},
		"nothing is to do":                  {redisRoll{}, "", false},
	} {
		t.Run(name, func(t *testing.T) {
			deleted, handedOver := c.step(t)
			require.Equal(t, c.deleted, deleted)
			require.Equal(t, c.handedOver, handedOver)
		})
	}
}
