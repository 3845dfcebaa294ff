// Package certs renews the certificates of a running environment, and replaces its CA.
package certs

import (
	"context"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/pki"
)

const (
	renewTimeout  = 40 * time.Second
	rotateTimeout = 15 * time.Minute
)

// Names checks the names of certificates and adds a missing "-tls". Without names, it returns all renewable ones.
func Names(env *v1alpha1.PawsEnvironment, names []string) ([]string, error) {
	var known []string
	for _, c := range env.Status.Certificates {
		if c.Name != pki.CA && c.SuppliedBy == "" {
			known = append(known, c.Name)
		}
	}
	if len(names) == 0 {
		return known, nil
	}
	var list []string
	for _, name := range names {
		if !slices.Contains(known, name) {
			name += "-tls"
		}
		if !slices.Contains(known, name) {
			return nil, problem.New(problem.CertificateUnknown, "there is no certificate %s", strings.TrimSuffix(name, "-tls")).
				Do("The names are: %s", strings.Join(known, ", "))
		}
		list = append(list, name)
	}
	return list, nil
}

// Certificates renews the named certificates. Members load them without a restart.
func Certificates(
	ctx context.Context, client *kube.Client, env *v1alpha1.PawsEnvironment, names []string,
) (*v1alpha1.PawsEnvironment, error) {
	before := fingerprints(env)
	if err := client.RenewCertificates(ctx, env, names); err != nil {
		return nil, err
	}
	return await(ctx, client, renewTimeout, env, func(e *v1alpha1.PawsEnvironment) bool {
		now := fingerprints(e)
		return !slices.ContainsFunc(names, func(name string) bool { return now[name] == before[name] })
	})
}

// CheckCA returns an error if the environment's CA is supplied by its owner.
func CheckCA(env *v1alpha1.PawsEnvironment) error {
	if env.Spec.TLS.CASecretRef == nil {
		return nil
	}
	return problem.New(problem.CertificateUnknown,
		"the CA comes from the Secret %s: put another CA there to rotate to it", env.Spec.TLS.CASecretRef.Name)
}

// RotateCA makes the operator create another CA and rotate to it. With wait, it returns
// when all members use only the new CA.
func RotateCA(
	ctx context.Context, client *kube.Client, env *v1alpha1.PawsEnvironment, wait bool, p *progress.Progress,
) (*v1alpha1.PawsEnvironment, error) {
	p.Show(20, "Waiting for the new CA")
	if err := client.RenewCertificates(ctx, env, []string{pki.CA}); err != nil {
		return nil, err
	}
	isNew := func(e *v1alpha1.PawsEnvironment) bool { return fingerprints(e)[pki.CA] != fingerprints(env)[pki.CA] }
	started, err := await(ctx, client, renewTimeout, env, func(e *v1alpha1.PawsEnvironment) bool {
		return reason(e) == v1alpha1.ReasonRotatingCA || isNew(e)
	})
	if err != nil || !wait {
		return started, err
	}
	p.Show(20, "Rotating the CA: members trust the new one, get new certificates, and drop the old one")
	return await(ctx, client, rotateTimeout, env, func(e *v1alpha1.PawsEnvironment) bool {
		return reason(e) == v1alpha1.ReasonCertificatesIssued && isNew(e)
	})
}

func fingerprints(env *v1alpha1.PawsEnvironment) map[string]string {
	list := map[string]string{}
	for _, c := range env.Status.Certificates {
		list[c.Name] = c.Fingerprint
	}
	return list
}

// reason returns what the operator does with the certificates.
func reason(env *v1alpha1.PawsEnvironment) string {
	if c := meta.FindStatusCondition(env.Status.Conditions, v1alpha1.ConditionCertificatesValid); c != nil {
		return c.Reason
	}
	return v1alpha1.ReasonProbing
}

func await(
	ctx context.Context, client *kube.Client, timeout time.Duration, env *v1alpha1.PawsEnvironment,
	done func(*v1alpha1.PawsEnvironment) bool,
) (*v1alpha1.PawsEnvironment, error) {
	waiting, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	last, err := client.AwaitEnvironment(waiting, env.Namespace, env.Name, done)
	switch {
	case err == nil:
		return last, nil
	case ctx.Err() != nil:
		return nil, problem.New(problem.Interrupted, "interrupted: the operator continues")
	}
	return nil, problem.New(problem.RenewalUnfinished, "not finished within %s: the operator continues", timeout)
}
