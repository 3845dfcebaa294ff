package up

import (
	"context"
	"slices"

	"github.com/paws360/pawskind/internal/host/images"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/problem"
)

// Metrics is the option of a start that collects metrics.
const Metrics = "metrics"

// startMetrics installs the collector of metrics if the user asks for it, and updates an existing one. If the user does
// not ask, an error is only a warning.
func (s *Start) startMetrics(ctx context.Context) error {
	err := s.installMetrics(ctx)
	s.Finish()
	switch {
	case err == nil:
	case slices.Contains(s.With, Metrics):
		return problem.OrInterrupted(ctx, err)
	case ctx.Err() == nil:
		s.user.Warn(problem.Of(err))
	}
	return nil
}

func (s *Start) installMetrics(ctx context.Context) error {
	present, err := s.client.HasMetrics(ctx, s.env.Namespace)
	if err != nil || !present && !slices.Contains(s.With, Metrics) {
		return err
	}
	claim := kube.MetricsClaim(s.env.Namespace)
	image, err := s.provide(ctx, "Starting the collection of metrics", images.Metrics, claim)
	if err != nil {
		return problem.New(problem.ImageNotLoaded, "metrics are not collected").Because(err)
	}
	running, err := s.client.Environment(ctx, s.env.Namespace, s.env.Name) // with all defaults
	if err != nil {
		return err
	}
	return s.client.ApplyMetrics(ctx, running, image)
}
