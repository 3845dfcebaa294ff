package up

import (
	"context"

	"github.com/paws360/pawskind/internal/host/cluster"
)

// separate keeps the apps from other projects and from the rights of a node. All nodes must have joined.
func (s *Start) separate(ctx context.Context) error {
	if s.continues() { // an earlier release may have set up the nodes
		if err := s.cluster.Guard(ctx); err != nil {
			return err
		}
	}
	return cluster.DeleteBootstrapToken(ctx, s.client.Kube)
}
