package controllers

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// hostAliases returns the host names that the spec gives to the databases and apps, with the addresses of their
// Services. It reports false if a Service has no address yet.
func (r *Reconciler) hostAliases(ctx context.Context, env *v1alpha1.PawsEnvironment) ([]app.HostAlias, bool, error) {
	var hosts []app.HostAlias
	for _, a := range aliasesByService(env) {
		service := &corev1.Service{}
		err := r.Get(ctx, types.NamespacedName{Namespace: env.Namespace, Name: a.service}, service)
		if client.IgnoreNotFound(err) != nil {
			return nil, false, fmt.Errorf("read the Service %s: %w", a.service, err)
		}
		if service.Spec.ClusterIP == "" {
			return nil, false, nil
		}
		hosts = append(hosts, app.HostAlias{IP: service.Spec.ClusterIP, Names: a.names})
	}
	return hosts, true, nil
}

type serviceAliases struct {
	service string
	names   []string
}

// aliasesByService lists the Services with aliases. The Services of the databases lead to the leader and the master.
func aliasesByService(env *v1alpha1.PawsEnvironment) []serviceAliases {
	list := []serviceAliases{
		{naming.ServicePatroniLeader, env.Spec.Postgres.Aliases},
		{naming.ServiceRedisMaster, env.Spec.Redis.Aliases},
	}
	for _, r := range env.Spec.Routes {
		list = append(list, serviceAliases{naming.RouteService(r.Name), r.Aliases})
	}
	for _, a := range env.Spec.Apps {
		list = append(list, serviceAliases{a.Name, a.Aliases})
	}
	for i := range list { // /etc/hosts of a pod cannot have names with an underscore
		list[i].names = slices.DeleteFunc(slices.Clone(list[i].names), needsService)
	}
	return slices.DeleteFunc(list, func(a serviceAliases) bool { return len(a.names) == 0 })
}

// needsService reports whether a host name needs a Service. The cluster's name server leads names with underscores to
// Services with dashes.
func needsService(name string) bool { return strings.Contains(name, "_") }

// aliasServices returns Services for the host names with underscores. They refer to the Service of the database or app.
func aliasServices(env *v1alpha1.PawsEnvironment) []runtime.ApplyConfiguration {
	var objects []runtime.ApplyConfiguration
	taken := []string{
		naming.Etcd, naming.Redis, naming.Sentinel, naming.ServicePatroni, naming.ServicePatroniLeader,
		naming.ServicePatroniReplica, naming.ServiceRedisMaster,
	}
	for _, a := range env.Spec.Apps {
		taken = append(taken, a.Name)
	}
	add := func(component, service string, aliases []string) {
		for _, alias := range aliases {
			name := strings.ReplaceAll(alias, "_", "-")
			if !needsService(alias) || strings.Contains(alias, ".") || slices.Contains(taken, name) {
				continue
			}
			taken = append(taken, name)
			objects = append(objects, coreac.Service(name, env.Namespace).
				WithLabels(naming.Labels(env, component)).
				WithOwnerReferences(pods.Owner(env)).
				WithSpec(coreac.ServiceSpec().
					WithType(corev1.ServiceTypeExternalName).
					WithExternalName(service+"."+env.Namespace+".svc.cluster.local")))
		}
	}
	add(naming.Postgres, naming.ServicePatroniLeader, env.Spec.Postgres.Aliases)
	add(naming.Redis, naming.ServiceRedisMaster, env.Spec.Redis.Aliases)
	for _, r := range env.Spec.Routes {
		add(r.Name, naming.RouteService(r.Name), r.Aliases)
	}
	for _, a := range env.Spec.Apps {
		add(a.Name, a.Name, a.Aliases)
	}
	return objects
}
