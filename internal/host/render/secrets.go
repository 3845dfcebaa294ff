package render

import (
	"encoding/base64"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
)

func secretName(env *v1alpha1.PawsEnvironment) string {
	if env.Spec.SecretsRef.Name != "" {
		return env.Spec.SecretsRef.Name
	}
	return SecretName
}

// Secret returns the Secret with the requested secrets.
func Secret(env *v1alpha1.PawsEnvironment, secrets, previous map[string]string) *unstructured.Unstructured {
	data := make(map[string]any, len(secrets))
	for _, key := range naming.RequiredKeys() {
		data[key] = base64.StdEncoding.EncodeToString([]byte(secrets[key]))
	}
	for key, value := range secrets {
		if strings.HasPrefix(key, keyCompose) {
			data[key] = base64.StdEncoding.EncodeToString([]byte(value))
		}
	}
	for key, value := range previous {
		data[key+naming.SuffixPrevious] = base64.StdEncoding.EncodeToString([]byte(value))
	}
	return Object("Secret", env.Namespace, secretName(env), map[string]any{"type": "Opaque", "data": data})
}
