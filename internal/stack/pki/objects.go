package pki

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// Keys of the CA's Secret. Those of the next CA exist only during a rotation.
const (
	keyCACertificate   = "ca.crt"
	keyCAKey           = "ca.key"
	keyNextCertificate = "next.crt"
	keyNextKey         = "next.key"
	keyRoots           = "trusted.crt"
	keyState           = "state.json"
)

// ReadAuthority decodes the CA's Secret.
func ReadAuthority(data map[string][]byte) Authority {
	a := Authority{
		Current: Pair{data[keyCACertificate], data[keyCAKey]},
		Next:    Pair{data[keyNextCertificate], data[keyNextKey]},
		Roots:   data[keyRoots],
	}
	// If the state is invalid, every root counts as new.
	if json.Unmarshal(data[keyState], &a.State) != nil {
		a.State = State{}
	}
	return a
}

// Data returns the content of the CA's Secret.
func (a Authority) Data() (map[string][]byte, error) {
	state, err := json.Marshal(a.State)
	if err != nil {
		return nil, fmt.Errorf("encode the CA's state: %w", err)
	}
	data := map[string][]byte{
		keyCACertificate: a.Current.Certificate, keyCAKey: a.Current.Key,
		keyRoots: a.Roots, keyState: state,
	}
	if len(a.Next.Certificate) > 0 {
		data[keyNextCertificate], data[keyNextKey] = a.Next.Certificate, a.Next.Key
	}
	return data, nil
}

// ReadIssued decodes a Secret of the type kubernetes.io/tls.
func ReadIssued(data map[string][]byte) Issued {
	return Issued{Pair{data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey]}, data[corev1.ServiceAccountRootCAKey]}
}

// Data returns the content of a certificate's Secret.
func (i Issued) Data() map[string][]byte {
	return map[string][]byte{
		corev1.TLSCertKey: i.Certificate, corev1.TLSPrivateKeyKey: i.Key, corev1.ServiceAccountRootCAKey: i.Roots,
	}
}

// ReadCA decodes the Secret of a supplied CA. It accepts tls.crt and tls.key, or ca.crt and ca.key.
func ReadCA(data map[string][]byte) *Pair {
	if len(data[corev1.TLSCertKey]) > 0 {
		return &Pair{data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey]}
	}
	return &Pair{data[keyCACertificate], data[keyCAKey]}
}

// Secret returns one of the environment's Secrets.
func Secret(env *v1alpha1.PawsEnvironment, name string, data map[string][]byte) *coreac.SecretApplyConfiguration {
	kind := corev1.SecretTypeTLS
	if name == CA {
		kind = corev1.SecretTypeOpaque
	}
	return coreac.Secret(name, env.Namespace).
		WithLabels(naming.Labels(env, "pki")).
		WithOwnerReferences(pods.Owner(env)).
		WithType(kind).
		WithData(data)
}

// Renewals parses AnnotationRenew: the time of the last renewal request by certificate. Invalid parts are ignored.
func Renewals(annotation string) map[string]time.Time {
	requests := map[string]time.Time{}
	for _, one := range strings.Split(annotation, ",") {
		name, at, _ := strings.Cut(strings.TrimSpace(one), "@")
		if t, err := time.Parse(time.RFC3339, at); err == nil && t.After(requests[name]) {
			requests[name] = t
		}
	}
	return requests
}

// RequestRenewal adds renewal requests for certificates to the annotation.
func RequestRenewal(annotation string, names []string, now time.Time) string {
	requests := Renewals(annotation)
	for _, name := range names {
		requests[name] = now
	}
	var list []string
	for name, at := range requests {
		list = append(list, name+"@"+at.UTC().Format(time.RFC3339))
	}
	slices.Sort(list)
	return strings.Join(list, ",")
}
