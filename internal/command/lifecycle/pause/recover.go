package pause

import (
	"context"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/health"
)

// recoveryTimeout is how long members get to recover by themselves after the machine has slept.
const recoveryTimeout = 30 * time.Second

// recoverMembers waits until a failover would work, and returns the last report. Members of databases that do not
// recover by themselves are restarted, one after the other; all others keep running.
func recoverMembers(
	ctx context.Context, client *kube.Client, env *v1alpha1.PawsEnvironment, p *progress.Progress,
) (report *health.Report, restarted []string, err error) {
	patient, cancel := context.WithTimeout(ctx, recoveryTimeout)
	defer cancel()
	ask := func(ctx context.Context) (*health.Report, error) { return client.Report(ctx, env.Namespace, env.Name) }
	report, err = awaitFailover(patient, ask)
	if err == nil || ctx.Err() != nil {
		return report, nil, err
	}
	for _, name := range unhealthy(report) {
		if err := client.Restart(ctx, env.Namespace, name, p); err != nil {
			return report, restarted, err
		}
		restarted = append(restarted, name)
	}
	report, err = awaitFailover(ctx, ask)
	return report, restarted, err
}

// unhealthy returns the members of databases that are not healthy, etcd first: the others need it.
func unhealthy(report *health.Report) []string {
	if report == nil { // the operator has not answered yet
		return nil
	}
	var names []string
	for _, component := range []string{naming.Etcd, naming.Sentinel, naming.Redis, naming.Postgres} {
		for _, c := range report.Components {
			for _, m := range c.Members {
				if c.Name == component && m.Health == v1alpha1.Unhealthy {
					names = append(names, m.Name)
				}
			}
		}
	}
	return names
}
