// Package diagnose finds out why apps do not work.
package diagnose

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/logs"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Examiner reads the symptoms of apps from the cluster and its nodes.
type Examiner struct {
	config *project.Config
	client *kube.Client
	engine *engine.Engine
	env    *v1alpha1.PawsEnvironment
	files  projectFiles
	// kubectl is the command with the cluster and the namespace.
	kubectl string
	// healthy are the databases that are known to be healthy.
	healthy []string
	// tried has the results of SQL files by their names.
	tried map[string]error
	// firstSeen has the times of the causes that Hopeless has found.
	firstSeen map[string]time.Time
}

// New returns the Examiner of a project's environment.
func New(
	ctx context.Context, config *project.Config, client *kube.Client, e *engine.Engine, env *v1alpha1.PawsEnvironment,
) Examiner {
	return Examiner{
		config: config, client: client, engine: e, env: env, files: readProjectFiles(ctx, config),
		kubectl: fmt.Sprintf("kubectl --context kind-%s -n %s", config.Name, env.Namespace),
		tried:   map[string]error{}, firstSeen: map[string]time.Time{},
	}
}

// Result is what doctor has found.
type Result struct {
	// Databases are those that pawskind health does not find healthy.
	Databases []health.Component `json:"databases,omitempty"`
	// HealthError is why their health is not known.
	HealthError string      `json:"healthError,omitempty"`
	Apps        []Diagnosis `json:"apps"`
}

// Explain examines the named apps of a project's running environment, or all.
func Explain(ctx context.Context, w Workspace, names []string) (r Result, err error) {
	client, env, err := w.OwnEnvironment(ctx)
	if err != nil {
		return r, err
	}
	e, err := w.Engine(ctx)
	if err != nil {
		return r, err
	}
	for _, name := range names {
		if !slices.ContainsFunc(env.Spec.Apps, func(s v1alpha1.AppSpec) bool { return s.Name == name }) {
			return r, problem.New(problem.NoService, "the environment has no app %s", name)
		}
	}
	specs := slices.DeleteFunc(slices.Clone(env.Spec.Apps), func(s v1alpha1.AppSpec) bool {
		return len(names) > 0 && !slices.Contains(names, s.Name)
	})
	x := New(ctx, w.Config(), client, e, env)
	report, err := client.Report(ctx, env.Namespace, env.Name)
	if err != nil {
		report, r.HealthError = &health.Report{}, err.Error()
	}
	r.Databases, x.healthy = databasesOf(report)
	r.Apps = x.All(ctx, specs)
	for i := range r.Apps {
		r.Apps[i].agreeWith(report)
	}
	return r, nil
}

// All examines several apps at once.
func (x Examiner) All(ctx context.Context, specs []v1alpha1.AppSpec) []Diagnosis {
	list := make([]Diagnosis, len(specs))
	var group errgroup.Group
	group.SetLimit(8)
	for i, spec := range specs {
		group.Go(func() error {
			list[i] = x.examine(ctx, spec)
			return nil
		})
	}
	_ = group.Wait()
	x.addCures(ctx, specs, list)
	return list
}

func (x Examiner) examine(ctx context.Context, spec v1alpha1.AppSpec) Diagnosis {
	d := Diagnosis{Name: spec.Name, State: "has not started: it waits for what it depends on"}
	list, err := x.client.Select(ctx, x.env.Namespace, spec.Name)
	if err != nil {
		return d
	}
	for i := range list {
		pod := &list[i]
		if app.Done(spec, pod) {
			return Diagnosis{Name: spec.Name, Ready: true, State: "has finished"}
		}
		if !pod.DeletionTimestamp.IsZero() && len(list) > 1 { // another pod replaces it
			continue
		}
		symptoms, err := x.symptoms(ctx, pod)
		symptoms.WritableRoot = !app.Container(spec).ReadOnly
		if app.Silent(spec, symptoms.Listening) {
			symptoms.Ready = false
		}
		d.add(spec, pod, symptoms, err)
		if len(d.Findings) == 1 && d.Findings[0].Topic == app.TopicCheck && symptoms.MayAnswer() { // no other cause
			d.page = x.otherPage(ctx, spec, pod)
		}
	}
	return d
}

// logLines is how much of an app's log is searched for causes.
const logLines = 1000

// killedRecently is how long doctor names the end of an app that runs again.
const killedRecently = 10 * time.Minute

// symptoms reads the facts about a pod. The error is why its log cannot be read.
func (x Examiner) symptoms(ctx context.Context, pod *corev1.Pod) (app.Symptoms, error) {
	s := app.Symptoms{Ready: pods.IsReady(pod), Now: time.Now(), Hosts: hostsOf(x.env), Healthy: x.healthy}
	component := pod.Labels[naming.LabelComponent]
	s.Project = x.files.facts(component)
	for _, c := range pod.Status.ContainerStatuses {
		if c.State.Running != nil {
			s.Exec = fmt.Sprintf("%s exec deploy/%s --", x.kubectl, component)
		}
		for _, state := range []corev1.ContainerState{c.State, c.LastTerminationState} {
			end := state.Terminated
			s.Killed = s.Killed || end != nil && end.Reason == "OOMKilled" &&
				(!s.Ready || s.Now.Sub(end.FinishedAt.Time) < killedRecently)
		}
	}
	s.Listening, s.Loopback = ports(ctx, x.engine, pod)
	if !s.Ready {
		s.Check = x.client.CheckMessage(ctx, pod)
	}
	if pods.IsRelay(*pod) { // the app runs on this machine
		return s, nil
	}
	var err error
	for _, previous := range []bool{true, false} {
		if previous && s.Ready {
			continue
		}
		var log []logs.Record
		log, err = x.log(ctx, pod, previous)
		s.Log = append(s.Log, log...)
	}
	return s, err
}

// log returns the last messages of a pod's container, or of the one before its restart.
func (x Examiner) log(ctx context.Context, pod *corev1.Pod, previous bool) ([]logs.Record, error) {
	count := int64(logLines)
	text, err := x.client.Kube.CoreV1().Pods(pod.Namespace).GetLogs(pod.Name, &corev1.PodLogOptions{
		Container: pods.MainContainer(pod), Timestamps: true, TailLines: &count, Previous: previous,
	}).DoRaw(ctx)
	if err != nil {
		return nil, err
	}
	var lines []logs.Line
	for line := range strings.Lines(string(text)) {
		lines = append(lines, logs.ParseLine(strings.TrimRight(line, "\n")))
	}
	records, _ := logs.Messages(lines)
	return records, nil
}

// hostsOf returns the names by which apps reach the databases and each other. Those of the project come first.
func hostsOf(env *v1alpha1.PawsEnvironment) []app.Host {
	var hosts []app.Host
	add := func(port int, names ...string) {
		for _, name := range names {
			hosts = append(hosts, app.Host{Name: name, Port: port})
		}
	}
	add(naming.PortPostgres, env.Spec.Postgres.Aliases...)
	add(naming.PortRedis, env.Spec.Redis.Aliases...)
	for _, r := range env.Spec.Routes {
		port := int(r.Ports[0].Port)
		if len(r.Ports) > 1 {
			port = 0 // none is the only right one
		}
		add(port, r.Aliases...)
	}
	for _, a := range env.Spec.Apps {
		port := int(a.Port)
		if a.Container != nil {
			port = 0 // all its ports can be reached
		}
		add(port, a.Name)
		add(port, a.Aliases...)
	}
	add(naming.PortPostgres, naming.ServicePatroniLeader, naming.ServicePatroniReplica)
	add(naming.PortRedis, naming.ServiceRedisMaster)
	add(0, naming.StatefulSet(naming.Postgres), naming.StatefulSet(naming.Redis), naming.StatefulSet(naming.Sentinel),
		naming.StatefulSet(naming.Etcd))
	return hosts
}
