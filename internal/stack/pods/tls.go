package pods

import (
	"crypto/sha256"
	"encoding/hex"

	coreac "k8s.io/client-go/applyconfigurations/core/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/naming"
)

// TrustFile is the path of the environment's CA certificates in a pod with the mount Trust.
const TrustFile = trustDir + "/" + TrustKey

// TrustKey is the key of the CA certificates in the ConfigMap.
const TrustKey = "ca.crt"

const (
	trustDir = "/etc/pawskind/ca"
	tlsDir   = "/etc/pawskind/tls"
)

// Trust returns the volume and the mount of the environment's CA certificates.
func Trust() (*coreac.VolumeApplyConfiguration, *coreac.VolumeMountApplyConfiguration) {
	return coreac.Volume().WithName("ca").WithConfigMap(coreac.ConfigMapVolumeSource().WithName(naming.TrustBundle)),
		coreac.VolumeMount().WithName("ca").WithMountPath(trustDir).WithReadOnly(true)
}

// TrustMap returns the ConfigMap with the CA certificates, for all clients of the environment.
func TrustMap(env *v1alpha1.PawsEnvironment, certificates string) *coreac.ConfigMapApplyConfiguration {
	return coreac.ConfigMap(naming.TrustBundle, env.Namespace).
		WithLabels(naming.Labels(env, "pki")).
		WithOwnerReferences(Owner(env)).
		WithData(map[string]string{TrustKey: certificates})
}

// AnnotationTrust has the digest of the CA certificates with which a pod was started.
const AnnotationTrust = "paws360.io/trust"

// Annotations returns annotations for a pod template. They change, and so replace the pods, with what a member reads
// only at its start: its configuration and the trusted CA certificates.
func Annotations(configHash, certificates string) map[string]string {
	return map[string]string{"paws360.io/config-hash": configHash, AnnotationTrust: TrustDigest(certificates)}
}

// TrustDigest returns the value of AnnotationTrust for these certificates.
func TrustDigest(certificates string) string { return Digest(certificates) }

// Digest returns a short hash of a text, for annotations.
func Digest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:6])
}

// TLSDir returns the folder with tls.crt, tls.key and ca.crt of a Secret that Certificate mounts.
func TLSDir(secret string) string { return tlsDir + "/" + secret }

// Certificate returns the volume and the mount of a certificate's Secret. The pod's group can read the files and nobody
// can write them, as PostgreSQL requires for a key.
func Certificate(secret string) (*coreac.VolumeApplyConfiguration, *coreac.VolumeMountApplyConfiguration) {
	return coreac.Volume().
			WithName(secret).
			WithSecret(coreac.SecretVolumeSource().WithSecretName(secret).WithDefaultMode(0o440)),
		coreac.VolumeMount().
			WithName(secret).
			WithMountPath(TLSDir(secret)).
			WithReadOnly(true)
}

// SecretsDir is the folder of the secrets in a pod with the mount Secrets. Each secret is a file.
const SecretsDir = inpod.SecretsDir

// Secrets returns the volume and the mount of some of the environment's secrets. The files change while the pod runs.
// During a rotation there are also files with the next and the previous values.
func Secrets(keys ...string) (*coreac.VolumeApplyConfiguration, *coreac.VolumeMountApplyConfiguration) {
	source := coreac.SecretVolumeSource().WithSecretName(naming.Credentials).WithOptional(true).WithDefaultMode(0o440)
	for _, key := range keys {
		for _, suffix := range []string{"", naming.SuffixNext, naming.SuffixPrevious} {
			source.WithItems(coreac.KeyToPath().WithKey(key + suffix).WithPath(key + suffix))
		}
	}
	return coreac.Volume().WithName("secrets").WithSecret(source),
		coreac.VolumeMount().WithName("secrets").WithMountPath(SecretsDir).WithReadOnly(true)
}
