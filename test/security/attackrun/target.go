package attackrun

import (
	"context"
	"fmt"
	"io"
	"net"
	"strconv"
	"strings"

	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/kind/pkg/log"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/render"
	"github.com/paws360/pawskind/test/security/attack"
)

// NewTarget returns the running environment of a project.
func NewTarget(ctx context.Context, config *project.Config, used *engine.Engine) (Target, error) {
	kind := cluster.New(used, config.Name, log.NoopLogger{})
	nodes, err := kind.Nodes(ctx)
	if err != nil {
		return Target{}, err
	}
	builder := &images.Builder{
		Engine:   used,
		Root:     config.Source,
		Progress: progress.New(io.Discard, progress.Style{Quiet: true}),
	}
	image, err := provideImage(ctx, builder, cluster.Names(nodes))
	if err != nil {
		return Target{}, fmt.Errorf("provide the image of the callers: %w", err)
	}
	rest, err := kind.RESTConfig(ctx)
	if err != nil {
		return Target{}, fmt.Errorf("find the cluster %s: %w", config.Name, err)
	}
	clientset, err := kubernetes.NewForConfig(rest)
	if err != nil {
		return Target{}, fmt.Errorf("connect to the cluster %s: %w", config.Name, err)
	}
	api, err := kube.NewClient(rest)
	if err != nil {
		return Target{}, err
	}
	env, err := api.Environment(ctx, config.Namespace, project.EnvironmentName)
	if err != nil {
		return Target{}, err
	}
	return Target{
		RedisTLS: env.Spec.Redis.TLS,
		Kube:     clientset, Namespace: config.Namespace, Operator: render.OperatorNamespace,
		Image: image, Member: "patroni-2", Host: published(config),
	}, nil
}

func published(config *project.Config) map[int32]string {
	ports := map[int32]string{}
	for inside, outside := range map[int32]int{5432: config.Ports.Postgres, 6379: config.Ports.Redis} {
		ports[inside] = net.JoinHostPort("127.0.0.1", strconv.Itoa(outside))
	}
	for _, app := range config.Apps {
		ports[int32(app.Port)] = net.JoinHostPort("127.0.0.1", strconv.Itoa(app.HostPort))
	}
	return ports
}

// Failures describes the attempts with an unexpected result, one per line.
func Failures(results []attack.Cell) string {
	var lines []string
	for _, c := range results {
		if c.Failed() {
			lines = append(lines, fmt.Sprintf("from %s to %s %d with %s: %s, not %s (%s)",
				c.Caller, c.Service, c.Port, c.Credential, c.Got, c.Want, c.Detail))
		}
	}
	return strings.Join(lines, "\n")
}
