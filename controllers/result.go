package controllers

import (
	"context"
	"errors"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/observer"
	"github.com/paws360/pawskind/internal/stack/fault"
	"github.com/paws360/pawskind/internal/stack/rotation"
)

// scope is an environment and everything that the phases of this reconcile have found so far.
type scope struct {
	env *v1alpha1.PawsEnvironment
	result
}

// result is what a phase found, for the later phases and the status.
type result struct {
	// requeue is the wait until the next reconcile, 0 for none.
	requeue time.Duration
	// progress says what is being changed or waited for.
	progress []string

	// snapshot is the last probe of all members; nil before the first one.
	snapshot *observer.Snapshot
	// wanted are the secrets that the user asks for.
	wanted *wantedSecrets
	// secrets are the secrets in use, and credentials is the Secret that they were read from; nil
	// after it was written.
	secrets     rotation.State
	credentials *corev1.Secret
	// usersPending is set while logins or databases of the spec are missing.
	usersPending bool
	// waiting is what the secret rotation waits for.
	waiting      string
	certificates *certificateFacts
	faults       *fault.Plan
	drift        *driftVerdict
}

// wantedSecrets are the contents of the Secret in spec.secretsRef, and its resource version.
type wantedSecrets struct {
	data    map[string][]byte
	version string
}

// again asks for another reconcile after d at the latest.
func again(d time.Duration) result { return result{requeue: d} }

// progressing says what is being changed or waited for, and asks for another reconcile after d at the
// latest; 0 if an event of the cluster will start it.
func progressing(d time.Duration, format string, args ...any) result {
	return result{requeue: d, progress: []string{fmt.Sprintf(format, args...)}}
}

// requeueAfter asks for the next reconcile after d at the latest. The shortest wait wins; 0 asks for none.
func (r *result) requeueAfter(d time.Duration) {
	if d > 0 && (r.requeue == 0 || d < r.requeue) {
		r.requeue = d
	}
}

// add takes over what another step found. Its facts replace older ones.
func (r *result) add(later result) {
	r.requeueAfter(later.requeue)
	r.progress = append(r.progress, later.progress...)
	if later.snapshot != nil {
		r.snapshot = later.snapshot
	}
	if later.wanted != nil {
		r.wanted = later.wanted
	}
	if later.secrets.Phase != "" {
		r.secrets, r.credentials = later.secrets, later.credentials
	}
	r.usersPending = r.usersPending || later.usersPending
	if later.waiting != "" {
		r.waiting = later.waiting
	}
	if later.certificates != nil {
		r.certificates = later.certificates
	}
	if later.faults != nil {
		r.faults = later.faults
	}
	if later.drift != nil {
		r.drift = later.drift
	}
}

// trust returns the CA certificates of the environment in PEM.
func (r *result) trust() string {
	if r.certificates == nil {
		return ""
	}
	return r.certificates.trust
}

// serves reports whether a component of the environment does its work.
func (r *result) serves(component string) bool {
	if component == naming.Postgres && r.usersPending {
		return false
	}
	return r.snapshot != nil && r.snapshot.Serves(component)
}

// blockedError ends a reconcile: the later phases do not run. With a reason only the user can help, and
// the condition Stalled shows it.
type blockedError struct {
	reason string
	err    error
	// retry is the wait until the next try, 0 for none before the spec changes.
	retry time.Duration
}

func (e *blockedError) Error() string { return e.err.Error() }
func (e *blockedError) Unwrap() error { return e.err }

// stalled returns an error that only the user can resolve.
func stalled(reason string, retry time.Duration, format string, args ...any) error {
	return &blockedError{reason: reason, retry: retry, err: fmt.Errorf(format, args...)}
}

// block makes an error end the reconcile.
func block(err error) error {
	var blocked *blockedError
	if errors.As(err, &blocked) {
		return err
	}
	return &blockedError{err: err}
}

// required makes every error of a phase end the reconcile, because the later phases need its result.
func required(run phaseFunc) phaseFunc {
	return func(r *Reconciler, ctx context.Context, s *scope) (result, error) {
		found, err := run(r, ctx, s)
		if err != nil {
			err = block(err)
		}
		return found, err
	}
}
