package apprunner

import (
	"context"
	"fmt"
	"maps"
	"net"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// thisMachine is the name of the clients outside of the cluster if nothing more is known of them.
const thisMachine = "a program on this machine"

// apps knows where the project's apps run.
type apps struct {
	client    *kube.Client
	namespace string
	// names are the apps in the cluster, and relayed those of them that `pawskind dev` runs.
	names, relayed []string
	// outside is the name of all clients outside of the cluster. They come from one address.
	outside   string
	compose   *compose
	endpoints []endpoint

	mu sync.Mutex
	// pods are the present ones, and owners has the app of each address that a pod has had. That is empty for others.
	pods   []corev1.Pod
	owners map[string]string
}

// endpoint is a port of an app.
type endpoint struct {
	app string
	// hosts and port are its address among the apps, and published that on this machine, if it has one.
	hosts     []string
	port      int
	published string
	// page is what is requested without a file.
	page string
}

func findApps(
	ctx context.Context, w *workspace.Workspace, c *kube.Client, env *v1alpha1.PawsEnvironment,
) (a *apps, err error) {
	a = &apps{client: c, namespace: env.Namespace, outside: thisMachine, owners: map[string]string{}}
	published := w.Addresses(env)
	for _, spec := range env.Spec.Apps {
		if spec.Once {
			continue
		}
		a.names = append(a.names, spec.Name)
		main := endpoint{app: spec.Name, hosts: append([]string{spec.Name}, spec.Aliases...), port: int(spec.Port)}
		var further []endpoint
		for _, address := range published {
			at, isHTTP := strings.CutPrefix(address.Address, "http://")
			switch {
			case address.Name != spec.Name:
			case isHTTP:
				main.published = at
			default:
				further = append(further, endpoint{app: spec.Name, published: at})
			}
		}
		if main.page = pageOf(spec); spec.Port != 0 {
			a.endpoints = append(a.endpoints, main)
		}
		a.endpoints = append(a.endpoints, further...)
	}
	if a.compose, err = findCompose(ctx, w); err != nil {
		return nil, err
	}
	if a.compose != nil {
		a.outside, a.endpoints = a.compose.name(), append(a.endpoints, a.compose.endpoints()...)
	}
	if err := a.refresh(ctx); err != nil {
		return nil, err
	}
	return a, nil
}

func pageOf(spec v1alpha1.AppSpec) string {
	for _, path := range []string{spec.DrillPath, spec.Health.Path} {
		if strings.HasPrefix(path, "/") {
			return path
		}
	}
	return "/"
}

func appOf(pod corev1.Pod) string { return pod.Labels[naming.LabelComponent] }

// refresh reads the pods. Those of an app that runs on this machine are left out, except for its relay.
func (a *apps) refresh(ctx context.Context) error {
	list, err := a.client.Kube.CoreV1().Pods(a.namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("list the pods: %w", err)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.pods = nil
	for _, pod := range list.Items {
		if pods.IsRelay(pod) && pods.IsReady(&pod) && !slices.Contains(a.relayed, appOf(pod)) {
			a.relayed = append(a.relayed, appOf(pod))
		}
	}
	for _, pod := range list.Items {
		if pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed {
			continue
		}
		counts := slices.Contains(a.names, appOf(pod)) && pods.IsRelay(pod) == slices.Contains(a.relayed, appOf(pod))
		if a.owners[pod.Status.PodIP] = ""; counts {
			a.owners[pod.Status.PodIP] = appOf(pod)
			a.pods = append(a.pods, pod)
		}
	}
	return nil
}

// owner returns the app that connects from an address, or nothing for another pod.
func (a *apps) owner(ip string) string {
	a.mu.Lock()
	defer a.mu.Unlock()
	if app, isPod := a.owners[ip]; isPod {
		return app
	}
	if isNode(ip) {
		return a.outside
	}
	return "" // a pod that is newer than its status
}

// isNode reports whether an address is a node's: in the engine's network, or the gateway of its pods.
func isNode(ip string) bool { return !strings.HasPrefix(ip, "10.244.") || strings.HasSuffix(ip, ".1") }

// podsOf returns the present pods of some apps.
func (a *apps) podsOf(names ...string) []corev1.Pod {
	a.mu.Lock()
	defer a.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(a.pods), func(pod corev1.Pod) bool {
		return !slices.Contains(names, appOf(pod)) || !pod.DeletionTimestamp.IsZero()
	})
}

// inCluster reports whether an app's own packets reach the databases. A proxy passes those of the others on.
func (a *apps) inCluster(name string) bool {
	return slices.Contains(a.names, name) && !slices.Contains(a.relayed, name)
}

// restartable reports whether the drill can restart an app.
func (a *apps) restartable(name string) bool {
	return a.inCluster(name) || name == a.outside && a.compose != nil
}

// readyTimeout is how long an app may take to start.
const readyTimeout = 3 * time.Minute

// restart restarts those of the apps that it can, and waits until their pods are ready.
func (a *apps) restart(ctx context.Context, names []string) error {
	if slices.Contains(names, a.outside) && a.compose != nil {
		if err := a.compose.restart(ctx); err != nil {
			return err
		}
	}
	if err := a.refresh(ctx); err != nil {
		return err
	}
	names = slices.DeleteFunc(slices.Clone(names), func(name string) bool { return !a.inCluster(name) })
	old := a.podsOf(names...)
	for _, pod := range old {
		err := a.client.Kube.CoreV1().Pods(a.namespace).
			Delete(ctx, pod.Name, metav1.DeleteOptions{GracePeriodSeconds: ptr.To[int64](1)})
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("restart %s: %w", appOf(pod), err)
		}
	}
	return a.awaitPods(ctx, names, old)
}

// awaitPods waits until ready pods have taken the place of the old ones.
func (a *apps) awaitPods(ctx context.Context, names []string, old []corev1.Pod) error {
	for deadline := time.Now().Add(readyTimeout); len(old) > 0; {
		if err := a.refresh(ctx); err != nil {
			return err
		}
		ready := slices.DeleteFunc(a.podsOf(names...), func(pod corev1.Pod) bool { return !pods.IsReady(&pod) })
		if len(ready) >= len(old) && !slices.ContainsFunc(a.pods, func(pod corev1.Pod) bool {
			return slices.ContainsFunc(old, func(o corev1.Pod) bool { return o.UID == pod.UID })
		}) {
			return nil
		}
		if time.Now().After(deadline) {
			return fmt.Errorf("restart %s: not ready within %s", strings.Join(names, ", "), readyTimeout)
		}
		if err := sleep.For(ctx, pollInterval); err != nil {
			return err
		}
	}
	return nil
}

var loopback = []string{"localhost", "127.0.0.1", "::1", "0.0.0.0"}

func (a *apps) endpointAt(address string) (endpoint, bool) {
	host, port, _ := net.SplitHostPort(strings.ToLower(address))
	for _, e := range a.endpoints {
		bound, published, _ := net.SplitHostPort(e.published)
		if port == published && (host == bound || slices.Contains(loopback, host)) ||
			slices.Contains(e.hosts, host) && (port == strconv.Itoa(e.port) || port == "80") {
			return e, true
		}
	}
	return endpoint{}, false
}

// At implements requests.Apps.
func (a *apps) At(address string) string {
	e, _ := a.endpointAt(address)
	return e.app
}

// Only implements requests.Apps.
func (a *apps) Only() string {
	if len(a.endpoints) != 1 {
		return ""
	}
	return a.endpoints[0].address()
}

func (e endpoint) address() string {
	if e.published != "" {
		return e.published
	}
	return net.JoinHostPort(e.hosts[0], strconv.Itoa(e.port))
}

func (a *apps) addresses() string {
	list := map[string]bool{}
	for _, e := range a.endpoints {
		list["http://"+e.address()] = true
	}
	return strings.Join(slices.Sorted(maps.Keys(list)), ", ")
}

// Dial implements requests.Apps.
func (a *apps) Dial(ctx context.Context, address string) (net.Conn, error) {
	e, known := a.endpointAt(address)
	if known && e.published != "" {
		return new(net.Dialer).DialContext(ctx, "tcp", e.published)
	}
	for _, pod := range a.podsOf(e.app) {
		return a.client.Dial(ctx, a.namespace, pod.Name, e.port)
	}
	return nil, fmt.Errorf("connect to %s: no app runs there", address)
}
