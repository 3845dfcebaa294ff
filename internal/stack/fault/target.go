// Package fault plans the faults that an environment declares: it resolves their targets and
// decides the next step. It does not inject faults itself.
package fault

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

// Roles that a target can name.
const (
	roleLeader   = "leader"
	roleFollower = "follower"
	roleReplica  = "replica"
	roleMaster   = "master"
	roleStandby  = "sync-standby"
	// All members that are not leader.
	roleReplicas  = "replicas"
	roleFollowers = "followers"
)

// App is the component in targets that name an app.
const App = "app"

// Operator is the component of the operator itself. The agents undo its faults, because they do not
// need the operator.
const Operator = "operator"

// World is the state that a target is resolved against: pods and their roles.
type World struct {
	// Pods are the pods of the environment and the operator.
	Pods []corev1.Pod
	// Leader, RedisMaster and EtcdLeader are member names; empty if there is none.
	Leader, RedisMaster, EtcdLeader string
	// SyncStandbys are the PostgreSQL standbys that acknowledge commits.
	SyncStandbys []string
}

// Resolve returns the pods that a target currently selects.
func Resolve(target string, w World) ([]v1alpha1.FaultPod, error) {
	component, selector, _ := strings.Cut(target, "/")
	if component == App {
		if selector == "" {
			return nil, fmt.Errorf("target %s: name the app, as in app/backend", target)
		}
		component, selector = selector, ""
	}
	names, err := w.names(component, selector)
	if err != nil {
		return nil, fmt.Errorf("target %s: %w", target, err)
	}
	var found []v1alpha1.FaultPod
	for i := range w.Pods {
		pod := &w.Pods[i]
		if pod.Labels[naming.LabelComponent] != component || !pod.DeletionTimestamp.IsZero() {
			continue
		}
		if names == nil || slices.Contains(names, pod.Name) {
			found = append(found, faultPod(pod))
		}
	}
	if len(found) == 0 {
		return nil, fmt.Errorf("target %s: the pod is not running", target)
	}
	slices.SortFunc(found, func(a, b v1alpha1.FaultPod) int { return strings.Compare(a.Name, b.Name) })
	if selector == roleStandby || selector == roleReplica || selector == roleFollower {
		found = found[:1]
	}
	return found, nil
}

// names returns the names of the selected members; nil for all members of the component.
func (w World) names(component, selector string) ([]string, error) {
	if selector == "" {
		return nil, nil
	}
	if ordinal, err := strconv.Atoi(selector); err == nil {
		return []string{naming.Member(component, int32(ordinal))}, nil
	}
	leaders := map[string]string{naming.Postgres: w.Leader, naming.Redis: w.RedisMaster, naming.Etcd: w.EtcdLeader}
	leads := leaders[component]
	switch component + "/" + selector {
	case "postgres/" + roleLeader, "etcd/" + roleLeader, "redis/" + roleMaster:
		if leads == "" {
			return nil, fmt.Errorf("no member is %s now", selector)
		}
		return []string{leads}, nil
	case "postgres/" + roleStandby:
		if len(w.SyncStandbys) == 0 {
			return nil, fmt.Errorf("no standby acknowledges commits now")
		}
		return w.SyncStandbys, nil
	case "postgres/" + roleReplica, "redis/" + roleReplica, "etcd/" + roleFollower,
		"postgres/" + roleReplicas, "redis/" + roleReplicas, "etcd/" + roleFollowers:
		return w.others(component, leads), nil
	}
	for i := range w.Pods { // a pod's own name
		if w.Pods[i].Name == selector {
			return []string{selector}, nil
		}
	}
	return nil, fmt.Errorf("%s is not a role or member number of %s", selector, component)
}

func (w World) others(component, leads string) []string {
	others := []string{}
	for i := range w.Pods {
		if pod := &w.Pods[i]; pod.Labels[naming.LabelComponent] == component && pod.Name != leads {
			others = append(others, pod.Name)
		}
	}
	return others
}

func faultPod(pod *corev1.Pod) v1alpha1.FaultPod {
	p := v1alpha1.FaultPod{Name: pod.Name, UID: string(pod.UID), Node: pod.Spec.NodeName, IP: pod.Status.PodIP}
	if len(pod.Spec.Containers) > 0 {
		p.Container = pod.Spec.Containers[0].Name
	}
	return p
}

// PeerIPs returns the addresses of all pods that the targets currently select.
func PeerIPs(targets []string, w World) []string {
	var ips []string
	for _, target := range targets {
		pods, err := Resolve(target, w)
		if err != nil {
			continue
		}
		for _, pod := range pods {
			if pod.IP != "" {
				ips = append(ips, pod.IP)
			}
		}
	}
	slices.Sort(ips)
	return slices.Compact(ips)
}

// apps returns the running pods of the apps.
func (w World) apps() (list []v1alpha1.FaultPod) {
	for i := range w.Pods {
		pod := &w.Pods[i]
		if isApp(pod) && pod.Labels[naming.LabelRelay] == "" && pod.Status.Phase == corev1.PodRunning &&
			pod.DeletionTimestamp.IsZero() {
			list = append(list, faultPod(pod))
		}
	}
	slices.SortFunc(list, func(a, b v1alpha1.FaultPod) int { return strings.Compare(a.Name, b.Name) })
	return list
}

func isApp(pod *corev1.Pod) bool { return pod.Labels[naming.LabelTier] == naming.TierApp }

// Spared returns the addresses of the pods that are not apps. Faults of a database's clients leave them alone.
func Spared(pods []corev1.Pod) (ips []string) {
	for i := range pods {
		if pod := &pods[i]; !isApp(pod) && pod.Status.PodIP != "" && pod.Status.Phase == corev1.PodRunning {
			ips = append(ips, pod.Status.PodIP)
		}
	}
	slices.Sort(ips)
	return ips
}

// LeaderServices returns the Services that lead to the leader or master of a database.
func LeaderServices(env *v1alpha1.PawsEnvironment, database string) []string {
	service, target := naming.ServicePatroniLeader, v1alpha1.ToPostgresLeader
	if database == naming.Redis {
		service, target = naming.ServiceRedisMaster, v1alpha1.ToRedisMaster
	}
	names := []string{service}
	for _, r := range env.Spec.Routes {
		// A route with other ports cannot move to the leader's pod.
		if !slices.ContainsFunc(r.Ports, func(p v1alpha1.RoutePortSpec) bool {
			return p.To != target || p.Port != naming.PortPostgres && p.Port != naming.PortRedis
		}) {
			names = append(names, naming.RouteService(r.Name))
		}
	}
	return names
}

// MovedNames returns the host names that a moved name gives a new address: the Services of a database's leader, and
// their aliases with an underscore. The other aliases are in the hosts file of each app, and move with their address.
func MovedNames(env *v1alpha1.PawsEnvironment, database string) []string {
	services, aliases := LeaderServices(env, database), env.Spec.Postgres.Aliases
	if database == naming.Redis {
		aliases = env.Spec.Redis.Aliases
	}
	aliases = slices.Clone(aliases)
	for _, r := range env.Spec.Routes {
		if slices.Contains(services, naming.RouteService(r.Name)) {
			aliases = append(aliases, r.Aliases...)
		}
	}
	return append(ServiceHosts(env.Namespace, services),
		slices.DeleteFunc(aliases, func(name string) bool { return !strings.Contains(name, "_") })...)
}

// ServiceHosts returns the host names of Services.
func ServiceHosts(namespace string, services []string) (hosts []string) {
	for _, name := range services {
		hosts = append(hosts, name+"."+namespace+".svc")
	}
	return hosts
}
