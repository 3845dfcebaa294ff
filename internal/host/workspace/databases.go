package workspace

import (
	"context"
	"net"
	"strconv"

	"github.com/paws360/pawskind/internal/command/ci/services"
	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/patroni/saslprep"
	"github.com/paws360/pawskind/internal/stack/pki"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// Databases returns the addresses and passwords of the running databases. It returns
// problem.ServicesDown if they do not respond.
func (w *Workspace) Databases(ctx context.Context) (services.Environment, error) {
	config := w.Config
	values, err := w.Credentials(ctx)
	if err != nil {
		return services.Environment{}, err
	}
	host := config.Bind
	if ip := net.ParseIP(host); ip != nil && ip.IsUnspecified() {
		host = "127.0.0.1"
	}
	env := services.Environment{
		Postgres:  net.JoinHostPort(host, strconv.Itoa(config.Ports.Postgres)),
		Redis:     net.JoinHostPort(host, strconv.Itoa(config.Ports.Redis)),
		Superuser: patroni.Superuser, PostgresPassword: saslprep.Prepare(values[naming.KeyPostgresPassword]),
		PostgresTLS: pki.TrustFile("localhost", config.CAFile()), // all certificates are valid for this name
		RedisUser:   redis.UserPipeline, RedisPassword: values[naming.KeyRedisOperator],
	}
	spec, err := w.Desired(ctx)
	if err != nil {
		return services.Environment{}, err
	}
	if spec.Spec.Redis.TLS {
		env.RedisTLS = pki.TrustFile("localhost", config.CAFile())
	}
	down := problem.New(problem.ServicesDown, "the stack does not run")
	if env.PostgresPassword == "" || env.RedisPassword == "" {
		return env, down
	}
	if err := env.Identify(ctx); err != nil {
		return env, down.Because(err)
	}
	client, err := w.Client(ctx)
	if err == nil {
		err = w.CheckDatabasePorts(ctx, client)
	}
	if err != nil {
		return env, down.Because(err)
	}
	return env, nil
}

// CheckDatabasePorts returns an error if the cluster does not publish the databases on the configured ports, because
// they were changed since. Another program could listen there and get their passwords.
func (w *Workspace) CheckDatabasePorts(ctx context.Context, client *kube.Client) error {
	if _, err := w.Desired(ctx); err != nil { // it takes over the ports of a Compose file
		return err
	}
	record, err := cluster.ReadRecord(ctx, client.Kube)
	if err != nil {
		return err
	}
	if record == nil {
		return problem.New(problem.ClusterNotCreated, "the cluster %s is incomplete", w.Config.Name).Do("Run pawskind up")
	}
	if ports := record.Unpublished(cluster.Config{Ports: DatabasePorts(w.Config)}); len(ports) > 0 {
		return problem.New(problem.DatabaseUnreachable, "the cluster does not publish the database port %d", ports[0]).
			Do("Restore the port in pawskind.yaml, or create the cluster again: pawskind up --yes")
	}
	return nil
}

// DatabasePorts returns the ports of the databases on the host, and those of the nodes to which they lead.
func DatabasePorts(c *project.Config) []cluster.PortMapping {
	return []cluster.PortMapping{
		{Host: int32(c.Ports.Postgres), Node: cluster.NodePortPostgres},
		{Host: int32(c.Ports.Redis), Node: cluster.NodePortRedis},
	}
}
