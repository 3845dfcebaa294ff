package session

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/command/dev/names"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/naming"
)

// fetchHosts returns all servers of a namespace with the names that apps use: its Services, and the members behind
// those without an address of their own.
func fetchHosts(ctx context.Context, c *kube.Client, env *v1alpha1.PawsEnvironment) ([]names.Host, error) {
	services, err := c.Kube.CoreV1().Services(env.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("list the Services: %w", err)
	}
	members, err := c.Kube.CoreV1().Pods(env.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("list the pods: %w", err)
	}
	aliases := map[string][]string{
		naming.ServicePatroniLeader: env.Spec.Postgres.Aliases, naming.ServiceRedisMaster: env.Spec.Redis.Aliases,
	}
	for _, r := range env.Spec.Routes {
		aliases[naming.RouteService(r.Name)] = r.Aliases
	}
	for _, a := range env.Spec.Apps {
		aliases[a.Name] = a.Aliases
	}
	var hosts []names.Host
	for _, s := range services.Items {
		var ports []int32
		for _, p := range s.Spec.Ports {
			ports = append(ports, p.Port)
		}
		host := names.Host{Names: append(full(s.Name, env.Namespace), aliases[s.Name]...), Target: s.Name, Ports: ports}
		hosts = append(hosts, host)
		if s.Spec.ClusterIP != corev1.ClusterIPNone {
			continue
		}
		for _, pod := range members.Items {
			if pod.Spec.Subdomain == s.Name {
				name := pod.Name + "." + s.Name
				hosts = append(
					hosts,
					names.Host{Names: full(name, env.Namespace), Target: name + "." + env.Namespace + ".svc", Ports: ports},
				)
			}
		}
	}
	return hosts, nil
}

// full returns the forms of a name in the cluster's DNS.
func full(name, namespace string) []string {
	list := []string{name}
	for _, suffix := range []string{"", ".svc", ".svc.cluster.local"} {
		list = append(list, name+"."+namespace+suffix)
	}
	return list
}

// noteUnclear names the variables that keep the name of a server, with the address to use if it is meant as a host. It
// leaves out those that the user's command sets.
func (s *Session) noteUnclear(app string, unclear []names.Unclear) {
	command, example := strings.Join(s.Command, " "), ""
	for _, u := range unclear {
		if regexp.MustCompile(`\b` + regexp.QuoteMeta(u.Variable) + `=`).MatchString(command) {
			continue
		}
		s.say(app, "%s is unchanged. If %s is a host there, this program needs the address %s instead.",
			u.Variable, u.Name, u.Address)
		example = u.Variable
	}
	if example != "" {
		s.say(app, "To set a variable here: pawskind dev %s -- env %s=VALUE COMMAND", app, example)
	}
}
