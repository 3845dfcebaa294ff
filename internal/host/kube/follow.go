package kube

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/health"
)

// Step is the progress of a starting environment.
type Step struct {
	Healthy, Expected int
	// Waiting describes what the environment is waiting for. Detail is the reason.
	Waiting, Detail string
	// Ready lists the component conditions that are true.
	Ready []string
}

// Text returns what the environment is waiting for, and with verbose the reason.
func (s Step) Text(verbose bool) string {
	if verbose && s.Detail != "" {
		return s.Waiting + ": " + s.Detail
	}
	return s.Waiting
}

// componentConditions are in the order in which they normally become true.
var componentConditions = []struct{ condition, title string }{
	{v1alpha1.ConditionEtcdReady, "etcd"},
	{v1alpha1.ConditionPostgresReady, "PostgreSQL"},
	{v1alpha1.ConditionRedisReady, "Redis"},
	{v1alpha1.ConditionAppsReady, "apps"},
}

const (
	followInterval = 400 * time.Millisecond
	// diagnoseEvery is a number of follow intervals.
	diagnoseEvery = 5
	// degradedGrace is how long Follow waits for a degraded environment to become healthy.
	degradedGrace = 30 * time.Second
)

// Follow waits until the environment is healthy and returns its report. Health comes from live
// probes, not from a status that may be older than the cluster's restart. Follow fails early when
// it finds a pod that cannot start: for a database at once, for an app when all others work. If stale
// is set, progress also comes from live probes.
func (c *Client) Follow(
	ctx context.Context,
	namespace, name string,
	stale bool,
	onStep func(Step),
) (*health.Report, error) {
	f := follower{
		client:    c,
		namespace: namespace,
		name:      name,
		stale:     stale,
		onStep:    onStep,
		diagnosis: newDiagnosis(c, render.OperatorNamespace, namespace),
		silent:    map[string]time.Time{},
	}
	f.diagnosis.baseline(ctx)
	for round := 1; ; round++ {
		report, err := f.poll(ctx)
		if report != nil || err != nil {
			return report, err
		}
		if round%diagnoseEvery == 0 {
			if err := f.judgeBroken(f.diagnosis.findBroken(ctx)); err != nil {
				return nil, err
			}
		}
		if err := sleep.For(ctx, followInterval); err != nil {
			return nil, f.timeoutProblem(context.WithoutCancel(ctx), err)
		}
	}
}

// follower is the state of one Follow call.
type follower struct {
	client          *Client
	namespace, name string
	stale           bool
	onStep          func(Step)
	diagnosis       *diagnosis
	env             *v1alpha1.PawsEnvironment
	last            *health.Report
	readySince      time.Time
	// silent is when an app was first seen that does not accept connections at its published port.
	silent map[string]time.Time
	// round counts the polls.
	round int
}

// silentGrace is how long an app may run without accepting connections. Servers for development compile first.
const silentGrace = 90 * time.Second

// judgeBroken returns the problems of pods that cannot start, once nothing else has to be waited for.
func (f *follower) judgeBroken(broken map[string]*problem.Problem) error {
	components := slices.SortedFunc(maps.Keys(broken), func(a, b string) int {
		return cmp.Or(cmp.Compare(order(a), order(b)), strings.Compare(a, b))
	})
	if len(components) > 0 && (components[0] == "" || order(components[0]) < order("")) {
		return broken[components[0]] // the operator or a database
	}
	f.addSilent(broken)
	if len(broken) == 0 || f.last == nil || f.env == nil {
		return nil
	}
	waits := func(name string) bool { return broken[name] != nil || dependsOnAny(f.env.Spec.Apps, name, broken) }
	for _, c := range f.last.Components {
		if c.Health != v1alpha1.Healthy && !waits(c.Name) {
			return nil
		}
	}
	var problems problem.List
	for _, name := range slices.Sorted(maps.Keys(broken)) {
		problems = append(problems, broken[name])
	}
	return problems
}

// addSilent adds the apps that have not accepted connections for long at the port that the developer opens.
func (f *follower) addSilent(broken map[string]*problem.Problem) {
	if f.last == nil {
		return
	}
	for _, c := range f.last.Components {
		for _, m := range c.Members {
			found, grace := silence(c.Name, m.Message)
			if found == nil {
				delete(f.silent, m.Name)
				continue
			}
			if f.silent[m.Name].IsZero() {
				f.silent[m.Name] = time.Now()
			}
			if time.Since(f.silent[m.Name]) > grace && broken[c.Name] == nil {
				broken[c.Name] = found
			}
		}
	}
}

// silence returns the problem of an app whose message says that it does not accept connections, and how long that may
// last. The operator can be about to replace a pod that has ended.
func silence(name, message string) (*problem.Problem, time.Duration) {
	switch {
	case order(name) != order(""):
	case strings.HasPrefix(message, app.NoConnections):
		return problem.New(problem.AppNotStarted, "%s runs, but %s", name, message).
			Do("Find out more: pawskind doctor %s", name), silentGrace
	case message == app.ServerEnded:
		return problem.New(problem.AppNotStarted, "%s %s", name, message).
			Do("Check its command and its log: pawskind logs %s", name), appGrace
	}
	return nil, 0
}

// dependsOnAny reports whether an app waits, directly or not, for one of those that cannot start.
func dependsOnAny(apps []v1alpha1.AppSpec, name string, broken map[string]*problem.Problem) bool {
	seen := map[string]bool{}
	var visit func(name string) bool
	visit = func(name string) bool {
		if broken[name] != nil {
			return true
		}
		i := slices.IndexFunc(apps, func(a v1alpha1.AppSpec) bool { return a.Name == name })
		if i < 0 || seen[name] {
			return false
		}
		seen[name] = true
		return slices.ContainsFunc(apps[i].DependsOn, visit)
	}
	return visit(name)
}

// poll returns the report once the environment needs no more waiting, and nil before that.
func (f *follower) poll(ctx context.Context) (*health.Report, error) {
	env, err := f.client.Environment(ctx, f.namespace, f.name)
	if err != nil {
		return nil, nil //nolint:nilerr // the API may be starting
	}
	f.env = env
	if p := stalledProblem(env); p != nil {
		return nil, p
	}
	if p := f.client.blockedProblem(ctx, env); p != nil {
		return nil, p
	}
	if !f.stale {
		f.onStep(stepFor(env))
	}
	f.round++
	if !f.stale && !ready(env) && (!databasesReady(env) || f.round%diagnoseEvery != 0) {
		return nil, nil
	}
	report, err := f.client.Report(ctx, f.namespace, f.name)
	if err != nil {
		if f.stale {
			f.onStep(Step{Expected: expected(env), Waiting: "Waiting for the operator"})
		}
		return nil, nil //nolint:nilerr // the operator may be starting
	}
	f.last = report
	f.diagnosis.noteHealthy(ctx, report)
	if f.stale {
		f.onStep(stepFor(withReport(report, env)))
	}
	if !ready(env) {
		return nil, nil
	}
	if operator, err := f.client.OperatorStatus(ctx); err != nil || !reconciled(env, operator.digest) {
		return nil, nil //nolint:nilerr // the next poll tries again
	}
	if f.readySince.IsZero() {
		f.readySince = time.Now()
	}
	if report.Overall == v1alpha1.Healthy ||
		report.Overall == v1alpha1.Degraded && time.Since(f.readySince) > degradedGrace {
		return report, nil
	}
	return nil, nil
}

// databasesReady reports whether only apps are missing. Their verdicts are in the report.
func databasesReady(env *v1alpha1.PawsEnvironment) bool {
	for _, c := range componentConditions {
		if c.condition != v1alpha1.ConditionAppsReady && !meta.IsStatusConditionTrue(env.Status.Conditions, c.condition) {
			return false
		}
	}
	return env.Status.ObservedGeneration >= env.Generation
}

// withReport returns a copy of the environment whose status is derived from the report.
func withReport(report *health.Report, env *v1alpha1.PawsEnvironment) *v1alpha1.PawsEnvironment {
	seen := env.DeepCopy()
	seen.Status.Members, seen.Status.Conditions = nil, nil
	for _, component := range report.Components {
		for _, m := range component.Members {
			seen.Status.Members = append(seen.Status.Members,
				v1alpha1.MemberStatus{Component: m.Component, Name: m.Name, Health: m.Health})
		}
	}
	for _, c := range componentConditions {
		if healthy, all := count(seen, c.condition); healthy >= all {
			seen.Status.Conditions = append(seen.Status.Conditions,
				metav1.Condition{Type: c.condition, Status: metav1.ConditionTrue})
		}
	}
	return seen
}

// ready reports whether the operator has processed this spec and set the condition Ready.
func ready(env *v1alpha1.PawsEnvironment) bool {
	return env.Status.ObservedGeneration >= env.Generation &&
		meta.IsStatusConditionTrue(env.Status.Conditions, v1alpha1.ConditionReady)
}

// reconciled reports whether the installed operator has processed the environment and has no
// changes left to make. After an upgrade, the status may still come from the previous operator.
func reconciled(env *v1alpha1.PawsEnvironment, operator string) bool {
	return env.Status.Operator == operator &&
		!meta.IsStatusConditionTrue(env.Status.Conditions, v1alpha1.ConditionReconciling)
}

func stalledProblem(env *v1alpha1.PawsEnvironment) *problem.Problem {
	condition := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionStalled)
	if condition == nil || condition.Status != metav1.ConditionTrue || condition.ObservedGeneration < env.Generation {
		return nil
	}
	return problem.New(problem.EnvironmentStalled, "the operator is blocked (%s): %s", condition.Reason, condition.Message)
}

func stepFor(env *v1alpha1.PawsEnvironment) Step {
	step := Step{Expected: expected(env)}
	for _, m := range env.Status.Members {
		if m.Health == v1alpha1.Healthy {
			step.Healthy++
		}
	}
	step.Healthy = min(step.Healthy, step.Expected)
	for _, c := range componentConditions {
		condition := meta.FindStatusCondition(env.Status.Conditions, c.condition)
		if condition != nil && condition.Status == metav1.ConditionTrue {
			step.Ready = append(step.Ready, c.condition)
			continue
		}
		if step.Waiting == "" {
			healthy, all := count(env, c.condition)
			step.Waiting = fmt.Sprintf("Waiting for %s (%d/%d members ready)", c.title, healthy, all)
			if condition != nil {
				step.Detail = condition.Message
			}
		}
	}
	changing := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionReconciling)
	if step.Waiting == "" && changing != nil && changing.Status == metav1.ConditionTrue {
		step.Waiting, step.Detail = "Waiting for changes to be carried out", changing.Message
	}
	if step.Waiting == "" {
		step.Waiting = fmt.Sprintf("Waiting for every member (%d/%d members ready)", step.Healthy, step.Expected)
	}
	return step
}

// count returns the numbers of healthy and of all members behind a component's condition.
func count(env *v1alpha1.PawsEnvironment, condition string) (healthy, all int32) {
	s := env.Spec
	infrastructure := map[string]string{
		naming.Etcd: v1alpha1.ConditionEtcdReady, naming.Postgres: v1alpha1.ConditionPostgresReady,
		naming.Redis: v1alpha1.ConditionRedisReady, naming.Sentinel: v1alpha1.ConditionRedisReady,
	}
	for _, m := range env.Status.Members {
		of, found := infrastructure[m.Component]
		if !found {
			of = v1alpha1.ConditionAppsReady
		}
		if of == condition && m.Health == v1alpha1.Healthy {
			healthy++
		}
	}
	switch condition {
	case v1alpha1.ConditionEtcdReady:
		return healthy, s.Etcd.Replicas
	case v1alpha1.ConditionPostgresReady:
		return healthy, s.Postgres.Replicas
	case v1alpha1.ConditionRedisReady:
		return healthy, s.Redis.Replicas + s.Redis.Sentinels
	}
	return healthy, apps(env)
}

func apps(env *v1alpha1.PawsEnvironment) (n int32) {
	for _, a := range env.Spec.Apps {
		n += app.Replicas(a)
	}
	return n
}

// expected returns the number of members in the spec.
func expected(env *v1alpha1.PawsEnvironment) int {
	s := env.Spec
	return int(s.Etcd.Replicas + s.Postgres.Replicas + s.Redis.Replicas + s.Redis.Sentinels + apps(env))
}

// timeoutProblem describes what the environment was still waiting for.
func (f *follower) timeoutProblem(ctx context.Context, why error) error {
	if !errors.Is(why, context.DeadlineExceeded) {
		return why
	}
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	if p := f.diagnosis.rootCause(ctx); p != nil {
		return p
	}
	if status, err := f.client.OperatorStatus(ctx); err == nil && !status.Ready {
		return problem.New(problem.OperatorNotStarted, "the operator does not start")
	}
	what := "the environment is not healthy in time"
	switch {
	case f.last != nil && f.last.Overall != v1alpha1.Healthy:
		what += ": " + f.last.DescribeUnhealthy()
	case f.env != nil:
		step := stepFor(f.env)
		what = fmt.Sprintf("%s: %d of %d members healthy. %s", what, step.Healthy, step.Expected, step.Waiting)
		if c := meta.FindStatusCondition(f.env.Status.Conditions, v1alpha1.ConditionReady); c != nil {
			what += ": " + c.Message
		}
	}
	return problem.New(problem.EnvironmentTimeout, "%s", what)
}

// order ranks components by dependency, because the first one that fails causes the failures after
// it.
func order(component string) int {
	i := slices.Index([]string{naming.Etcd, naming.Postgres, naming.Redis, naming.Sentinel}, component)
	if i < 0 {
		return 100
	}
	return i
}
