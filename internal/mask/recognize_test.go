package mask

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLooksSecret(t *testing.T) {
	for value, want := range map[string]bool{
		"-----BEGIN RSA PRIVATE KEY-----\nMIIE":                                     true,
		`{"type": "service_account", "private_key": "-----BEGIN PRIVATE KEY-----"}`: true,
		"https://hooks.slack.com/services/T00000000/B00000000/XXXXXXXX":             true,
		"ghp_abcdefghijklmnopqrstuvwxyz0123456789":                                  true,
		"q8Zr1xV0pL7tYw3K9sBn5Hc2Mf6Jd4Ga":                                          true,
		"https://example.com/a/very/long/path/to/some/page/of/the/documentation":    false,
		"com.example.shop.orders.OrderServiceConfigurationFactoryBean":              false,
		"3f786850e387550fdab836ed7e6dc881de23001b":                                  false,
		"sha256:3f786850e387550fdab836ed7e6dc881de23001b3f786850e387550fdab836ed":   false,
		"postgres-primary.production.svc.cluster.local":                             false,
		"a-long-name-of-a-queue-with-many-words-in-it":                              false,
		`{"private_key": "made-up-5"}`:                                              true,
		"eyJwcml2YXRlX2tleSI6ICJtYWRlLXVwLTUifQ==":                                  true,
		"https://hooks.example.org/services/made-up-3":                              true,
		"0123456789abcdef0123456789abcdef":                                          true,
		`{"level": "info"}`:                                                         false,
		"":                                                                          false,
	} {
		require.Equal(t, want, LooksSecret(value), value)
	}
}

func TestIsSecret(t *testing.T) {
	for name, want := range map[string]bool{
		"DB_PW": true, "BASIC_AUTH": true, "SLACK_WEBHOOK_URL": true, "AccountKey": true, "SharedAccessSignature": false,
		"spring.datasource.password": true, "TOKEN_TTL": false, "PASSWORD_FILE": false, "WEBHOOK_TIMEOUT": false,
		"primaryauth": true, "masterauth": true, "AUTH_ENABLED": false, "FEATURE_AUTH": false, "KEYCLOAK_REALM": false,
	} {
		require.Equal(t, want, IsSecret(name), name)
	}
}

func TestVariable(t *testing.T) {
	for value, want := range map[string]string{
		"postgres://shop:made-up@db/shop":                 "postgres://shop:***@db/shop",
		"AccountName=a;AccountKey=made-up==;Suffix=core":  "AccountName=a;AccountKey=***;Suffix=core",
		"host=db user=shop password=made-up sslmode=off":  "host=db user=shop password=*** sslmode=off",
		"-Xmx1g -Djavax.net.ssl.keyStorePassword=made-up": "-Xmx1g -Djavax.net.ssl.keyStorePassword=***",
		"https://example.org/blob?sv=1&sig=made-up":       "https://example.org/blob?sv=1&sig=***",
		`api_key: "made-up"`:                              `api_key: "***"`,
		"-Xmx1g -Dfile.encoding=UTF-8":                    "-Xmx1g -Dfile.encoding=UTF-8",
	} {
		got, secrets := Variable(value)
		require.Equal(t, want, got)
		require.Equal(t, want != value, len(secrets) > 0, value)
	}
}
