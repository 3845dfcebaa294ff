package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/internal/naming"
)

// guarded is the namespace of the pawskind stack whose start is measured.
const guarded = "guarded"

// guardedStack is equivalent to plain.yaml, but managed by the operator and with TLS, passwords for
// etcd and network policies. Like in plain.yaml, there are no CPU limits, and the requests are
// small enough to fit beside the running stack.
const guardedStack = `
apiVersion: paws360.io/v1alpha1
kind: PawsEnvironment
metadata: {name: guarded, namespace: guarded}
spec:
  etcd: {resources: &free {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 1Gi}}}
  postgres: {resources: *free}
  redis: {resources: *free, sentinelResources: *free}
`

// starts measures the time from an empty cluster until everything is healthy. The stacks take
// turns, and each one is first equally often.
func (b *bench) starts(runs int) error {
	b.results.Starts = map[string][]float64{}
	p := b.plain
	type contender struct {
		stack, namespace string
		start            func(context.Context) error
	}
	both := []contender{{"pawskind, protected", guarded, b.startGuarded}, {"plain manifests, without", namespace, p.start}}
	for i := range runs {
		for j := range both {
			c := both[(i+j)%len(both)]
			if err := p.provision(b.ctx, c.namespace); err != nil {
				return err
			}
			begin := time.Now()
			err := c.start(b.ctx)
			took := time.Since(begin).Seconds()
			if err == nil {
				b.results.Starts[c.stack] = append(b.results.Starts[c.stack], took)
				fmt.Fprintf(os.Stderr, "  start of %s: %.1f s\n", c.stack, took)
			}
			if err := p.remove(c.namespace); err != nil {
				return err
			}
			if err != nil {
				return fmt.Errorf("start %s: %w", c.stack, err)
			}
		}
	}
	return nil
}

// provision creates a stack's volumes before the measurement, like pawskind up. Helper pods would
// create them one by one, which takes longer than the rest of the start.
func (p *plain) provision(ctx context.Context, namespace string) error {
	claims := render.Claims(&v1alpha1.PawsEnvironment{ObjectMeta: metav1.ObjectMeta{Namespace: namespace}})
	folders := []string{"exec", p.node, "install", "-d", "-m", "777"}
	for _, claim := range claims {
		folders = append(folders, path.Join(cluster.DataPath, claim.Namespace, claim.Name))
	}
	if out, err := exec.CommandContext(ctx, p.engineName, folders...).CombinedOutput(); err != nil {
		return fmt.Errorf("create the folders of %s: %w: %s", namespace, err, out)
	}
	return p.Provision(ctx, claims)
}

func (b *bench) startGuarded(ctx context.Context) error {
	var objects strings.Builder
	fmt.Fprintf(&objects, "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: %s\n"+
		"  labels: {pod-security.kubernetes.io/enforce: restricted}\n---\n", guarded)
	fmt.Fprintf(
		&objects,
		"apiVersion: v1\nkind: Secret\nmetadata: {name: paws360-secrets, namespace: %s}\nstringData:\n",
		guarded,
	)
	for _, key := range naming.RequiredKeys() {
		fmt.Fprintf(&objects, "  %s: guarded-%s\n", key, strings.ToLower(key))
	}
	objects.WriteString("---" + guardedStack)
	if _, err := b.plain.kubectl(ctx, objects.String(), "apply", "-f", "-"); err != nil {
		return err
	}
	_, err := b.plain.kubectl(
		ctx,
		"",
		"-n",
		guarded,
		"wait",
		"pawsenv/"+guarded,
		"--for=condition=Ready",
		"--timeout="+startTimeout.String(),
	)
	return err
}
