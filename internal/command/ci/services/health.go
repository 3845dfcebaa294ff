package services

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/sleep"
)

// state is a container's state as both engines report it.
type state struct {
	Status   string
	ExitCode int
	Health   *struct{ Status string }
	// Healthcheck is the name that Podman 4 uses for Health.
	Healthcheck *struct{ Status string }
}

// verdict reports whether the container is ready. An error means that it will never be.
func (s state) verdict() (ready bool, err error) {
	health := cmp.Or(s.Health, s.Healthcheck)
	switch {
	case s.Status == "exited" || s.Status == "dead":
		return false, fmt.Errorf("it ended with status %d", s.ExitCode)
	case s.Status != "running":
		return false, nil
	case health == nil || health.Status == "":
		return true, nil
	case health.Status == "unhealthy":
		return false, errors.New("it is unhealthy")
	}
	return health.Status == "healthy", nil
}

// waitHealthy waits until the container is ready. If the engine does not run health checks itself,
// waitHealthy runs them at the container's interval.
func waitHealthy(ctx context.Context, e *engine.Engine, name string) error {
	checks := e.ChecksHealth()
	var checked time.Time
	for {
		s, err := inspect(ctx, e, name)
		if err != nil {
			return err
		}
		ready, err := s.State.verdict()
		if err != nil {
			var last bytes.Buffer
			_ = e.Stream(ctx, nil, &last, "logs", "--tail", "5", name) // the log usually contains the reason
			return fmt.Errorf("%w: %s", err, strings.Join(strings.Fields(last.String()), " "))
		}
		if ready {
			return nil
		}
		if check := s.Config.Healthcheck; !checks && check != nil && time.Since(checked) >= check.Interval {
			checked = time.Now()
			_ = e.Run(ctx, "healthcheck", "run", name) // the next inspection has the result
		}
		if sleep.For(ctx, 300*time.Millisecond) != nil {
			return ctx.Err()
		}
	}
}

// inspected is a container's state and health check as both engines report them.
type inspected struct {
	State  state
	Config struct {
		Healthcheck *struct{ Interval time.Duration }
	}
}

func inspect(ctx context.Context, e *engine.Engine, name string) (inspected, error) {
	var all []inspected
	out, err := e.Output(ctx, "container", "inspect", name)
	if err != nil {
		return inspected{}, err
	}
	if err := json.Unmarshal(out, &all); err != nil || len(all) != 1 {
		return inspected{}, fmt.Errorf("read the state of %s: %w", name, err)
	}
	return all[0], nil
}
