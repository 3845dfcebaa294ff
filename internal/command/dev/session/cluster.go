package session

import (
	"context"
	"net"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/problem"
)

// relays connects places with the cluster.
type relays struct {
	client *kube.Client
	env    *v1alpha1.PawsEnvironment
	image  string
}

func (c relays) Start(ctx context.Context, name string) error {
	for _, spec := range c.env.Spec.Apps {
		if spec.Name == name {
			return c.client.StartRelay(ctx, c.env, spec, c.image)
		}
	}
	return problem.New(problem.NoService, "the environment has no app %s", name).Do("Run pawskind up")
}

func (c relays) Connect(ctx context.Context, name string) (net.Conn, error) {
	return c.client.Tunnel(ctx, c.env.Namespace, name)
}

func (c relays) Stop(name string) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	c.client.StopRelay(ctx, c.env.Namespace, name)
}
