package secrets

import (
	"bytes"
	"fmt"
	"path/filepath"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/naming"
)

type section struct {
	title string
	keys  []string
}

func sections() []section {
	return []section{
		{
			"PostgreSQL: the superuser, the standbys, the application (user paws360)",
			[]string{naming.KeyPostgresPassword, naming.KeyReplicationPassword, naming.KeyDatabasePassword},
		},
		{"Patroni's REST API", []string{naming.KeyPatroniPassword}},
		{
			"etcd: root, Patroni, the application",
			[]string{naming.KeyEtcdRootPassword, naming.KeyEtcdPatroniPassword, naming.KeyEtcdAppPassword},
		},
		{
			"Redis and Sentinel: the application (user paws360) at each",
			[]string{naming.KeyRedisPassword, naming.KeySentinelPassword},
		},
		{
			"Redis and Sentinel: replicas, Sentinels and the operator among themselves",
			[]string{naming.KeyRedisReplication, naming.KeyRedisMonitor, naming.KeyRedisOperator},
		},
		{"The application's own", []string{naming.KeyJWTSecret, naming.KeySessionSecret}},
	}
}

// Template returns a secrets.env with all keys and without values.
func Template() string {
	var out bytes.Buffer
	out.WriteString("# Template of secrets.env. pawskind secrets gen creates that file with all\n" +
		"# values. You need not fill in anything.\n")
	for _, s := range sections() {
		fmt.Fprintf(&out, "\n# %s\n", s.title)
		for _, key := range s.keys {
			fmt.Fprintf(&out, "%s=<generated>\n", key)
		}
	}
	out.WriteString("\n# Your own secrets for pawskind ci. They are not stored in the cluster.\n" +
		"# GITHUB_TOKEN=<yours>\n# DOCKER_HUB_TOKEN=<yours>\n")
	return out.String()
}

// WriteTemplate writes the template to the folder of the secrets if it is missing or outdated.
func WriteTemplate(file string) error {
	name := filepath.Join(filepath.Dir(file), "secrets.env.template")
	if old, err := confined.ReadOwn(name); err == nil && string(old) == Template() {
		return nil
	}
	return write(name, []byte(Template()))
}
