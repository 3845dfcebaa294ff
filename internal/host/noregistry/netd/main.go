// Command netd provides the pod network in a node image that was built without a registry. It
// replaces kind's kindnetd and reads the same environment variables. It writes the node's CNI
// configuration, maintains the routes to the pods of other nodes, masquerades traffic that leaves
// the cluster, and enforces NetworkPolicies as kindnetd does.
package main

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
)

const (
	confFile = "/etc/cni/net.d/10-kindnet.conflist"
	// resync is the interval after which failed changes are tried again.
	resync = 30 * time.Second
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM)
	defer stop()
	if err := run(ctx); err != nil {
		slog.Error("netd failed", "error", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	config, err := rest.InClusterConfig()
	if err != nil {
		return fmt.Errorf("read the service account: %w", err)
	}
	// kube-proxy may not have set up the Service yet. kind provides the control plane's own address.
	if endpoint := os.Getenv("CONTROL_PLANE_ENDPOINT"); endpoint != "" {
		config.Host = "https://" + endpoint
	}
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("connect to the API server: %w", err)
	}
	if err := command(ctx, masquerade(os.Getenv("POD_SUBNET")), "nft", "-f", "-"); err != nil {
		return fmt.Errorf("masquerading: %w", err)
	}
	n := node{ip: os.Getenv("HOST_IP"), routes: map[string][]route{}}
	n.mtu = mtuOf(n.ip)
	factory := informers.NewSharedInformerFactoryWithOptions(client, 0,
		informers.WithCustomResyncConfig(map[metav1.Object]time.Duration{&corev1.Node{}: resync}),
		informers.WithTransform(withoutManagedFields))
	_, err = factory.Core().V1().Nodes().Informer().AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(o any) { n.updateNode(ctx, o.(*corev1.Node)) },
		UpdateFunc: func(_, o any) { n.updateNode(ctx, o.(*corev1.Node)) },
		DeleteFunc: func(o any) { n.deleteNode(ctx, o) },
	})
	if err != nil {
		return fmt.Errorf("watch nodes: %w", err)
	}
	e := newEnforcer(os.Getenv("NODE_NAME"))
	if err := e.watch(factory); err != nil {
		return fmt.Errorf("watch network policies: %w", err)
	}
	factory.Start(ctx.Done())
	factory.WaitForCacheSync(ctx.Done())
	e.requestUpdate()
	e.run(ctx)
	return nil
}

// withoutManagedFields removes large data that netd does not need.
func withoutManagedFields(object any) (any, error) {
	if m, ok := object.(metav1.Object); ok {
		m.SetManagedFields(nil)
	}
	return object, nil
}

// node is the node that netd runs on, with the routes that it has set.
type node struct {
	ip     string
	mtu    int
	routes map[string][]route // by the name of the other node
}

// updateNode writes the CNI configuration if the other node is this node, or else updates the
// routes to it.
func (n *node) updateNode(ctx context.Context, other *corev1.Node) {
	cidrs := podCIDRs(other)
	if len(cidrs) == 0 {
		return
	}
	if hasAddress(other, n.ip) {
		if err := writeIfChanged(confFile, conflist(cidrs, n.mtu)); err != nil {
			slog.Error("cannot write the CNI configuration", "error", err)
		}
		return
	}
	wanted := routes(other)
	for _, r := range stale(n.routes[other.Name], wanted) {
		n.deleteRoute(ctx, other.Name, r)
	}
	for _, r := range wanted {
		if err := command(ctx, nil, "ip", "route", "replace", r.cidr, "via", r.via); err != nil {
			slog.Error("cannot add a route to the pods of a node", "node", other.Name, "route", r, "error", err)
		}
	}
	n.routes[other.Name] = wanted
}

func (n *node) deleteNode(ctx context.Context, object any) {
	if last, ok := object.(cache.DeletedFinalStateUnknown); ok {
		object = last.Obj
	}
	other, ok := object.(*corev1.Node)
	if !ok || hasAddress(other, n.ip) {
		return
	}
	for _, r := range n.routes[other.Name] {
		n.deleteRoute(ctx, other.Name, r)
	}
	delete(n.routes, other.Name)
}

func (n *node) deleteRoute(ctx context.Context, name string, r route) {
	if err := command(ctx, nil, "ip", "route", "delete", r.cidr, "via", r.via); err != nil {
		slog.Warn("cannot delete an old route", "node", name, "route", r, "error", err)
	}
}

// mtuOf returns the MTU of the interface with this address. The pods use the same MTU.
func mtuOf(ip string) int {
	const usual = 1500
	interfaces, err := net.Interfaces()
	if err != nil {
		return usual
	}
	for _, i := range interfaces {
		addresses, err := i.Addrs()
		if err != nil {
			continue
		}
		for _, a := range addresses {
			if network, ok := a.(*net.IPNet); ok && network.IP.String() == ip {
				return i.MTU
			}
		}
	}
	return usual
}

// writeIfChanged replaces a file atomically, because containerd watches the folder.
func writeIfChanged(file string, content []byte) error {
	if have, err := os.ReadFile(file); err == nil && bytes.Equal(have, content) {
		return nil
	}
	temporary := filepath.Join(filepath.Dir(file), ".netd.tmp")
	if err := os.WriteFile(temporary, content, 0o644); err != nil {
		return err
	}
	return os.Rename(temporary, file)
}

func command(ctx context.Context, input []byte, name string, args ...string) error {
	c := exec.CommandContext(ctx, name, args...)
	c.Stdin = bytes.NewReader(input)
	if out, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", c, err, bytes.TrimSpace(out))
	}
	return nil
}
