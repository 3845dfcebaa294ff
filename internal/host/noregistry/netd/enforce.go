package main

import (
	"context"
	"log/slog"
	"time"

	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/informers"
	corelisters "k8s.io/client-go/listers/core/v1"
	networkinglisters "k8s.io/client-go/listers/networking/v1"
	"k8s.io/client-go/tools/cache"

	"github.com/paws360/pawskind/internal/host/noregistry/netd/policy"
)

// retry is the delay after the kernel has refused the rules.
const retry = time.Second

// enforcer keeps the kernel's rules in line with policies and pods. Changes that arrive during an
// update share the next one.
//
// Like kindnetd, it knows pods only from the API. A new pod is no peer in any rule until kubelet reports its address,
// and a pod that is deleted by force is none while it ends.
type enforcer struct {
	node       string
	pods       corelisters.PodLister
	namespaces corelisters.NamespaceLister
	policies   networkinglisters.NetworkPolicyLister
	// apply replaces all rules atomically.
	apply func(ctx context.Context, rules string) error

	trigger chan struct{}
}

func newEnforcer(node string) *enforcer {
	return &enforcer{
		node: node, trigger: make(chan struct{}, 1),
		apply: func(ctx context.Context, rules string) error { return command(ctx, []byte(rules), "nft", "-f", "-") },
	}
}

// watch requests an update for every change of a policy, pod or namespace.
func (e *enforcer) watch(factory informers.SharedInformerFactory) error {
	pods, namespaces := factory.Core().V1().Pods(), factory.Core().V1().Namespaces()
	policies := factory.Networking().V1().NetworkPolicies()
	e.pods, e.namespaces, e.policies = pods.Lister(), namespaces.Lister(), policies.Lister()
	for _, informer := range []cache.SharedIndexInformer{pods.Informer(), namespaces.Informer(), policies.Informer()} {
		_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
			AddFunc:    func(any) { e.requestUpdate() },
			UpdateFunc: func(any, any) { e.requestUpdate() },
			DeleteFunc: func(any) { e.requestUpdate() },
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (e *enforcer) requestUpdate() {
	select {
	case e.trigger <- struct{}{}:
	default:
	}
}

// run updates the rules after changes until the context ends.
func (e *enforcer) run(ctx context.Context) {
	var applied string // empty, so that the first update replaces the rules of a previous process
	for {
		select {
		case <-ctx.Done():
			return
		case <-e.trigger:
		}
		rules, err := e.rules()
		if err == nil && rules != applied {
			start := time.Now()
			if err = e.apply(ctx, rules); err == nil {
				applied = rules
				slog.Info("network policies are in place", "milliseconds", time.Since(start).Milliseconds())
			}
		}
		if err != nil {
			slog.Error("network policies are not in place", "error", err)
			time.AfterFunc(retry, e.requestUpdate)
		}
	}
}

func (e *enforcer) rules() (string, error) {
	state := policy.State{Node: e.node, Namespaces: map[string]labels.Set{}}
	namespaces, err := e.namespaces.List(labels.Everything())
	if err != nil {
		return "", err
	}
	for _, n := range namespaces {
		state.Namespaces[n.Name] = n.Labels
	}
	if state.Policies, err = e.policies.List(labels.Everything()); err != nil {
		return "", err
	}
	pods, err := e.pods.List(labels.Everything())
	if err != nil {
		return "", err
	}
	for _, p := range pods {
		if pod, counts := policy.PodOf(p); counts {
			state.Pods = append(state.Pods, pod)
		}
	}
	return policy.Compile(state), nil
}
