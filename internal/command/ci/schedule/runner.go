// Package schedule decides when each leg of a plan starts, and runs it. The type board makes the
// decisions without side effects. The other types handle goroutines, logs and the cache.
package schedule

import (
	"context"
	"io"

	"github.com/paws360/pawskind/internal/command/ci"
)

// Runner runs legs. Its methods are called concurrently.
type Runner interface {
	// ShouldRun evaluates the job's `if`, which is success() by default. needs has the results of
	// all direct and indirect needs by key, because GitHub's success() checks all of them. why says
	// why the job is skipped. An error means that the expression is invalid, and fails the job.
	ShouldRun(plan *ci.Plan, job ci.Job, needs map[string]ci.JobResult) (wanted bool, why string, err error)
	// Expand returns a plan with the legs of a job that has Later.
	Expand(plan *ci.Plan, job ci.Job, needs map[string]ci.JobResult) (*ci.Plan, error)
	// Run runs one leg and emits its events, except JobStarted and JobEnded. In the result, it sets
	// conclusion, reason, steps, outputs, artifacts and annotations; the scheduler sets the rest.
	// When the context ends, Run stops every process of the leg before it returns. The context's
	// cause is then a *Stopped.
	Run(ctx context.Context, plan *ci.Plan, job ci.Job, in Inputs, emit ci.EventHandler) ci.JobResult
}

// Inputs is what a leg gets from the scheduler.
type Inputs struct {
	// Needs has the results of all direct and indirect needs by key.
	Needs map[string]ci.JobResult
	// Secrets are the values of the `secrets` context.
	Secrets map[string]string
	// Log is the job's log. Secrets are masked in it and in the texts of events.
	Log io.Writer
	// Mask masks a value from now on (`::add-mask::`).
	Mask func(value string)
	// Notice reports something that is not reproduced locally and was found during the run.
	Notice func(ci.Notice)
	// ArtifactsDir contains this run's artifacts, one folder for each name.
	ArtifactsDir string
	// CacheDir contains the entries of actions/cache. All runs share it; containers get another one beside it.
	CacheDir string
	// StartServices starts the services of the job and returns their addresses by name.
	StartServices func(services []ci.Service) (map[string]ServiceAddress, error)
	// Abort ends the steps that run after a cancellation. It can be nil.
	Abort <-chan struct{}
}

// ServiceAddress says how a job reaches a service.
type ServiceAddress struct {
	// Host is the address at which jobs in containers reach the service's own ports.
	Host string
	// Ports maps the service's own ports to those on the host ("5432" → 5432).
	Ports map[string]int
	// Env has the variables that clients of the service need, such as PGUSER. Variables that the
	// workflow sets have priority.
	Env map[string]string
	// Redirects maps addresses in the workflow whose port was taken to the actual ones
	// ("localhost:5432" → "127.0.0.1:40123"). See Redirect.
	Redirects map[string]string
}

// Stopped is the cause when the scheduler ends a leg's context.
type Stopped struct {
	Conclusion ci.Conclusion
	// Reason says in a sentence why the leg was stopped.
	Reason string
}

// Error returns the reason.
func (s *Stopped) Error() string { return s.Reason }
