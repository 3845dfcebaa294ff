package dashboardtest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/logs"
	"github.com/paws360/pawskind/internal/stack/traces"
)

// Namespace and Name are those of the environments.
const (
	Namespace = "shop"
	Name      = "paws360"
)

// Environment returns a healthy environment with highly available databases and these apps, which use both.
func Environment(apps ...string) *v1alpha1.PawsEnvironment {
	env := &v1alpha1.PawsEnvironment{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: "PawsEnvironment"},
		ObjectMeta: metav1.ObjectMeta{Namespace: Namespace, Name: Name},
	}
	env.Spec.Etcd.Replicas, env.Spec.Postgres.Replicas = 3, 3
	env.Spec.Redis.Replicas, env.Spec.Redis.Sentinels = 3, 3
	env.Status.Leader, env.Status.RedisMaster = "patroni-1", "redis-1"
	env.Status.Conditions = []metav1.Condition{{
		Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonReady,
		Message: "every member is healthy", LastTransitionTime: metav1.Now(),
	}}
	for _, c := range []struct{ name, first, others string }{
		{naming.Etcd, "leader", "follower"}, {naming.Postgres, "leader", "replica"},
		{naming.Redis, "master", "replica"}, {naming.Sentinel, "sentinel", "sentinel"},
	} {
		for i := range int32(3) {
			m := v1alpha1.MemberStatus{
				Component: c.name, Name: naming.Member(c.name, i+1), Role: c.others, Health: v1alpha1.Healthy,
			}
			if i == 0 {
				m.Role = c.first
			} else if c.others == "replica" {
				m.Lag = "<1s"
			}
			env.Status.Members = append(env.Status.Members, m)
		}
	}
	for i, name := range apps {
		spec := v1alpha1.AppSpec{Name: name, DependsOn: []string{naming.Postgres, naming.Redis}}
		if i == 0 && len(apps) > 1 {
			spec.DependsOn = []string{apps[1]}
		}
		env.Spec.Apps = append(env.Spec.Apps, spec)
		env.Status.Members = append(env.Status.Members, v1alpha1.MemberStatus{
			Component: name, Name: name + "-5fb5f94859-h6ld7", Role: "app", Health: v1alpha1.Healthy,
		})
	}
	return env
}

// Failover returns what VictoriaLogs has after a failover: patroni-1 was frozen at this time, and patroni-2 led nine
// seconds later.
func Failover(env *v1alpha1.PawsEnvironment, at time.Time) []Row {
	var rows []Row
	began := at.Add(-30 * time.Minute)
	for _, m := range env.Status.Members {
		rows = append(rows, member(began, m))
	}
	change := func(after time.Duration, name, role string, health v1alpha1.Health) {
		rows = append(rows, member(at.Add(after), v1alpha1.MemberStatus{
			Component: naming.Postgres, Name: name, Role: role, Health: health,
		}))
	}
	change(time.Second, "patroni-1", "", v1alpha1.Unhealthy)
	change(9*time.Second, "patroni-2", "leader", v1alpha1.Healthy)
	change(time.Minute, "patroni-1", "replica", v1alpha1.Healthy)
	rows = append(rows,
		event(at, "FaultActive", "fault freeze-1: patroni-1 is frozen"),
		event(at.Add(9*time.Second), "LeaderElected", "patroni-2 leads PostgreSQL"),
		event(at.Add(time.Minute), "FaultRemoved", "fault freeze-1 was undone"),
	)
	for i := range 300 {
		rows = append(rows, line(env, at.Add(time.Duration(i-200)*time.Second), i))
	}
	rows = append(rows, waited(at.Add(5*time.Second))...)
	slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Compare(a["_time"], b["_time"]) })
	return rows
}

// Waited is the identifier of a request that waited for the new leader.
const Waited = "70891c55-08f3-46de-bd37-b8654b6988f9"

// waited returns the records of this request, as the agents send them.
func waited(at time.Time) []Row {
	var rows []Row
	for _, span := range []traces.Span{
		{ID: "1", Service: "frontend", Kind: traces.Server, Seconds: 4.2, Attributes: map[string]string{
			"http.request.method": "GET", "url.path": "/<b>", "http.response.status_code": "200",
		}},
		{ID: "2", Parent: "1", Service: "backend", Kind: traces.Server, Seconds: 4.1, Attributes: map[string]string{
			"http.request.method": "GET", "url.path": "/api/courses", "http.response.status_code": "200",
		}},
		{ID: "3", Parent: "2", Service: "backend", Kind: traces.Client, Seconds: 0.01, Member: "redis-1",
			Error: "timeout", Attributes: map[string]string{"db.system.name": "redis", "db.query.text": "GET courses"}},
	} {
		span.Trace, span.Request, span.Name, span.Start = "4bf92f3577b34da6a3ce929d0e0e4736", Waited, "GET", at
		line, err := span.Row(Namespace)
		row := Row{}
		if err == nil {
			err = json.Unmarshal(line, &row)
		}
		if err != nil {
			panic(err)
		}
		rows = append(rows, row)
	}
	return rows
}

const timeFormat = "2006-01-02T15:04:05.000000000Z07:00"

// member returns a record of the operator about a member, as the agents send it.
func member(at time.Time, m v1alpha1.MemberStatus) Row {
	return Row{
		"_time": at.UTC().Format(timeFormat), "_msg": m.Name + " changed", "namespace": render.OperatorNamespace,
		"pod": "pawskind-manager-1", "level": "info", logs.MemberKey: Namespace + "/" + m.Name,
		logs.MemberComponent: m.Component, logs.MemberRole: m.Role, logs.MemberHealth: string(m.Health),
		logs.MemberLag: m.Lag,
	}
}

func event(at time.Time, reason, text string) Row {
	return Row{
		"_time": at.UTC().Format(timeFormat), "_msg": text, "namespace": render.OperatorNamespace,
		"pod": "pawskind-manager-1", "level": "info", "event": reason,
	}
}

// line returns a message of one of the environment's pods.
func line(env *v1alpha1.PawsEnvironment, at time.Time, i int) Row {
	texts := []struct{ level, text string }{
		{"info", "GET /api/courses answered 200 duration_ms=46"},
		{"info", "checkpoint complete: wrote 92 buffers"},
		{"error", "connection refused: <b>redis-master</b>:6379\n\tat io.lettuce.core.RedisClient.connect(Client.java:214)"},
		{"warn", "leader failed to send out heartbeat on time"},
	}
	m := env.Status.Members[i*5%len(env.Status.Members)]
	text := texts[i%len(texts)]
	return Row{
		"_time": at.UTC().Format(timeFormat), "_msg": fmt.Sprintf("%s (%d)", text.text, i), "namespace": env.Namespace,
		"service": m.Component, "pod": m.Name, "container": m.Component, "level": text.level, "status": strconv.Itoa(200 + i),
	}
}
