package cluster

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/redis/go-redis/v9"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/sleep"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/patroni/saslprep"
	"github.com/paws360/pawskind/internal/stack/pki"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// readTrust gets the CA from the cluster. An up that has ended with an error has not saved it.
func (s *Stage) readTrust(ctx context.Context) error {
	bundle, err := s.client.Kube.CoreV1().ConfigMaps(s.namespace).Get(ctx, naming.TrustBundle, metav1.GetOptions{})
	if err != nil {
		return fmt.Errorf("read the certificate of the CA: %w", err)
	}
	s.trust = pki.ClientConfig("localhost", func() (pki.Issued, error) { // all certificates are valid for this name
		return pki.Issued{Roots: []byte(bundle.Data[pods.TrustKey])}, nil
	})
	return nil
}

// ConnectPostgres implements runner.Stage. The connection goes through the API.
func (s *Stage) ConnectPostgres(ctx context.Context, database string) (*pgx.Conn, error) {
	config, err := pgx.ParseConfig("host=127.0.0.1 sslmode=disable") // TLS is set below
	if err != nil {
		return nil, err
	}
	config.User, config.Password = patroni.Superuser, saslprep.Prepare(s.secrets[naming.KeyPostgresPassword])
	config.Database, config.TLSConfig, config.Fallbacks = database, s.trust, nil
	config.RuntimeParams = map[string]string{"application_name": "pawskind", "lock_timeout": "20s"}
	config.DialFunc = func(ctx context.Context, _, _ string) (net.Conn, error) {
		return s.client.Dial(ctx, s.namespace, s.leader(naming.Postgres), naming.PortPostgres)
	}
	return pgx.ConnectConfig(ctx, config)
}

// ConnectRedis implements runner.Stage.
func (s *Stage) ConnectRedis(_ context.Context, number int) (*redis.Client, error) {
	return redis.NewClient(&redis.Options{
		Username: naming.RedisUser, Password: s.secrets[naming.KeyRedisPassword], DB: number, PoolSize: 1,
		ReadTimeout: time.Minute,
		Dialer: func(ctx context.Context, _, _ string) (net.Conn, error) {
			c, err := s.client.Dial(ctx, s.namespace, s.leader(naming.Redis), naming.PortRedis)
			if err == nil && s.Env.Spec.Redis.TLS {
				c = tls.Client(c, s.trust)
			}
			return c, err
		},
	}), nil
}

// standbyTimeout is how long the member that a failover has left may take to follow the new leader.
const standbyTimeout = 3 * time.Minute

// AwaitStandby implements runner.Stage.
func (s *Stage) AwaitStandby(ctx context.Context, database string) error {
	ctx, cancel := context.WithTimeout(ctx, standbyTimeout)
	defer cancel()
	err := s.AwaitHealth(ctx, func(component string) bool { return component == database })
	if err == nil {
		_, err = s.client.AwaitEnvironment(ctx, s.namespace, s.Env.Name, func(env *v1alpha1.PawsEnvironment) bool {
			// If both databases have one member, it is never true.
			return meta.IsStatusConditionTrue(env.Status.Conditions, v1alpha1.ConditionFailoverReady) ||
				max(env.Spec.Postgres.Replicas, env.Spec.Redis.Replicas) < 2
		})
	}
	if err != nil {
		return errors.New("no replica was ready to take over; see pawskind health")
	}
	return nil
}

// Switchover implements runner.Stage. A master of Redis hands over when its pod is deleted, as in a rollout.
func (s *Stage) Switchover(ctx context.Context, database string) (err error) {
	if database == naming.Redis {
		err = s.client.Kube.CoreV1().Pods(s.namespace).Delete(ctx, s.leader(database), metav1.DeleteOptions{})
	} else {
		_, err = s.client.RunOperation(ctx, s.Env, kube.Operation{Kind: patroni.Switchover})
	}
	if err != nil {
		return fmt.Errorf("begin the switchover: %w", err)
	}
	return nil
}

// AwaitHealth waits until probes that are newer than this call find the chosen components healthy. Its error says what
// the last probe found.
func (s *Stage) AwaitHealth(ctx context.Context, chosen func(component string) bool) error {
	var first time.Time
	var unhealthy health.Report
	for {
		if report, err := s.client.Report(ctx, s.namespace, s.Env.Name); err == nil {
			if first.IsZero() {
				first = report.Time
			}
			unhealthy.Components = slices.DeleteFunc(report.Components, func(c health.Component) bool {
				return !chosen(c.Name) || c.Health == v1alpha1.Healthy
			})
			if len(unhealthy.Components) == 0 && report.Time.After(first) {
				return nil
			}
		}
		if sleep.For(ctx, pollInterval) != nil {
			return errors.New(cmp.Or(unhealthy.DescribeUnhealthy(), "the operator reports no new probe"))
		}
	}
}
