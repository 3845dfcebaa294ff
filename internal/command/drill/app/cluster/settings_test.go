package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/paws360/pawskind/internal/command/drill/app/advice"
)

func TestWithSuffixes_ChangesOneVariableAndShowsNoSecret(t *testing.T) {
	secret := &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{Key: "api.SECRET_URL"}}
	plain := corev1.EnvVar{Name: "PLAIN_URL", Value: "postgres://db"}
	hidden := corev1.EnvVar{Name: "SECRET_URL", ValueFrom: secret}
	for variable, want := range map[string][]corev1.EnvVar{
		"PLAIN_URL":   {{Name: "PLAIN_URL", Value: "postgres://db?a=1"}, hidden},
		"COMPOSE_URL": {plain, hidden, {Name: "COMPOSE_URL", Value: "$(COMPOSE_URL)?a=1"}},
		"SECRET_URL": {
			plain, {Name: "PAWSKIND_ORIGINAL_SECRET_URL", ValueFrom: secret},
			{Name: "SECRET_URL", Value: "$(PAWSKIND_ORIGINAL_SECRET_URL)?a=1"},
		},
	} {
		change := advice.Change{Suffixes: []advice.Variable{{Name: variable, Value: "?a=1"}}}
		require.Equal(t, want, withSuffixes([]corev1.EnvVar{plain, hidden}, change))
	}
}

func TestLinesSince_BeginsAtTheFault(t *testing.T) {
	log := "2026-01-01T00:00:01.1Z before\n2026-01-01T00:00:01.9Z after it\r\n{\"kind\":\"Status\"}"
	require.Equal(t, []string{"after it"}, LinesSince(log, time.Date(2026, 1, 1, 0, 0, 1, 5e8, time.UTC)))
}
