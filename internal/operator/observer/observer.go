// Package observer probes all members of an environment at once, each through its own protocol. The status
// conditions, the query API and the reconciler use the results.
package observer

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/operator/isolation"
	"github.com/paws360/pawskind/internal/stack/app"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/health"
	"github.com/paws360/pawskind/internal/stack/parity"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/pods"
	"github.com/paws360/pawskind/internal/stack/redis"
	"github.com/paws360/pawskind/internal/stack/rotation"
)

// MemberTimeout limits the probe of one member. It is well below the 5 s of addendum §5, so that the condition Ready
// is not True for longer than that after writes have stopped.
const MemberTimeout = 2 * time.Second

// Snapshot is the result of one probe: the verdicts and their facts.
type Snapshot struct {
	Report   health.Report
	Etcd     etcd.Facts
	Postgres patroni.Facts
	Redis    redis.Facts
	// Parity are the facts that are compared with another environment; nil if the spec names none.
	Parity *parity.Facts
}

// Component returns the verdict on one component.
func (s Snapshot) Component(name string) (health.Component, bool) {
	for _, c := range s.Report.Components {
		if c.Name == name {
			return c, true
		}
	}
	return health.Component{}, false
}

// Serves reports whether the component works, possibly with members missing.
func (s Snapshot) Serves(name string) bool {
	c, ok := s.Component(name)
	return ok && (c.Health == v1alpha1.Healthy || c.Health == v1alpha1.Degraded)
}

// Observer probes all environments. It keeps the connections to their members.
type Observer struct {
	// Reader reads pods and CA certificates. Secrets reads Secrets, without a cache.
	Reader  client.Reader
	Secrets client.Reader

	Etcd     *etcd.Prober
	Postgres *patroni.Prober
	Redis    *redis.Prober
	Apps     *app.Prober
	// Isolation tests whether the network enforces policies.
	Isolation *isolation.Prober

	now func() time.Time
	// gaps has the last interruption of each watched environment, by its name.
	gaps sync.Map
}

// New returns an observer that reaches members by their DNS names.
func New(reader, secrets client.Reader) *Observer {
	return &Observer{
		Reader: reader, Secrets: secrets,
		Etcd: etcd.NewProber(), Postgres: patroni.NewProber(), Redis: redis.NewProber(), Apps: app.NewProber(),
		Isolation: isolation.NewProber(),
		now:       time.Now,
	}
}

// Probe probes every member once, all in parallel, and judges the results.
func (o *Observer) Probe(ctx context.Context, env *v1alpha1.PawsEnvironment) (Snapshot, error) {
	return o.probe(ctx, env, func() ([]health.Component, error) { return o.probeApps(ctx, env) })
}

// probe probes the databases, and gets the verdicts on the apps meanwhile.
func (o *Observer) probe(
	ctx context.Context, env *v1alpha1.PawsEnvironment, judgeApps func() ([]health.Component, error),
) (Snapshot, error) {
	start := o.now()
	secrets, err := o.Credentials(ctx, env)
	if err != nil {
		return Snapshot{}, err
	}
	members := o.etcdMembers(ctx, env)
	roots, err := o.trust(ctx, env, members, secrets.CurrentAndPrevious(naming.KeyEtcdRootPassword))
	if err != nil {
		return Snapshot{}, err
	}

	var s Snapshot
	var apps []health.Component
	var appsErr error
	var wg sync.WaitGroup
	var voters *patroni.Voters
	wg.Go(func() {
		s.Etcd = o.Etcd.Probe(ctx, env.Namespace, members, MemberTimeout)
		voters = o.fetchVoters(ctx, env.Namespace, s.Etcd)
	})
	wg.Go(func() {
		s.Postgres = o.Postgres.Probe(
			ctx,
			env.Namespace,
			env.Spec.Postgres.Replicas,
			secrets.CurrentAndPrevious(naming.KeyPostgresPassword),
			MemberTimeout,
		)
	})
	wg.Go(func() {
		s.Redis = o.Redis.Probe(ctx, RedisConfig(env, secrets.Password(naming.KeyRedisOperator), roots))
	})
	wg.Go(func() { apps, appsErr = judgeApps() })
	wg.Wait()
	if appsErr != nil {
		return Snapshot{}, appsErr
	}
	s.Postgres.Voters = voters
	s.Report = o.report(env, s, apps)
	s.Report.Failover, s.Report.Gap = judgeFailover(env.Spec, s), o.lastGap(env)
	if err := o.explainUnplaced(ctx, env.Namespace, &s.Report); err != nil {
		return Snapshot{}, err
	}
	if s.Report.Isolation, err = o.isolation(ctx, env); err != nil {
		return Snapshot{}, err
	}
	s.Report.Time = start.UTC()
	s.Report.DurationSeconds = o.now().Sub(start).Seconds()
	return s, nil
}

// Forget closes the connections to an environment's members and drops what is known of them.
func (o *Observer) Forget(ctx context.Context, env *v1alpha1.PawsEnvironment) {
	o.gaps.Delete(client.ObjectKeyFromObject(env))
	o.Isolation.Forget(env.Namespace)
	o.Etcd.Forget(env.Namespace, env.Spec.Etcd.Replicas)
	o.Postgres.Forget(ctx, env.Namespace, env.Spec.Postgres.Replicas)
	o.Redis.Forget(RedisConfig(env, "", ""))
}

// RedisConfig returns the configuration for probes of the environment's Redis.
func RedisConfig(env *v1alpha1.PawsEnvironment, password, roots string) redis.Config {
	c := redis.Config{
		Namespace: env.Namespace, Replicas: env.Spec.Redis.Replicas, Sentinels: env.Spec.Redis.Sentinels,
		Password: password, Timeout: MemberTimeout, TLS: env.Spec.Redis.TLS, MasterName: env.Spec.Redis.MasterName,
	}
	if c.TLS {
		c.Roots = roots
	}
	return c
}

// isolation returns the verdict on the network. It leaves out etcd members while a partition may drop their packets.
func (o *Observer) isolation(ctx context.Context, env *v1alpha1.PawsEnvironment) (health.Isolation, error) {
	list := &corev1.PodList{}
	if err := o.Reader.List(ctx, list, client.InNamespace(env.Namespace),
		client.MatchingLabels(naming.Selector(env, naming.Etcd)), client.UnsafeDisableDeepCopy); err != nil {
		return health.Isolation{}, fmt.Errorf("list the pods of etcd: %w", err)
	}
	partitioned := slices.ContainsFunc(env.Spec.Chaos, func(f v1alpha1.FaultSpec) bool {
		return f.Kind == v1alpha1.FaultPartition
	})
	var addresses []string
	for _, pod := range list.Items {
		if pod.Status.PodIP != "" && !partitioned {
			addresses = append(addresses, pod.Status.PodIP)
		}
	}
	return o.Isolation.Verdict(ctx, env.Namespace, addresses), nil
}

// Credentials returns the environment's secrets, including those of a rotation. The state is empty if there are none
// yet.
func (o *Observer) Credentials(ctx context.Context, env *v1alpha1.PawsEnvironment) (rotation.State, error) {
	secret := &corev1.Secret{}
	key := types.NamespacedName{Namespace: env.Namespace, Name: naming.Credentials}
	if err := o.Secrets.Get(ctx, key, secret); client.IgnoreNotFound(err) != nil {
		return rotation.State{}, fmt.Errorf("read the Secret %s: %w", key, err)
	}
	return rotation.Read(secret.Data), nil
}

// trust passes the environment's CA certificates to the probers and returns them. Without any, probes of members fail.
func (o *Observer) trust(
	ctx context.Context,
	env *v1alpha1.PawsEnvironment,
	members int32,
	etcdPasswords []string,
) (string, error) {
	certificates, err := o.roots(ctx, env)
	if err != nil {
		return "", err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(certificates))
	trusted := &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	o.Etcd.Use(env.Namespace, members, etcd.Access{
		TLS: trusted, Passwords: etcdPasswords, Version: certificates + strings.Join(etcdPasswords, "\n"),
	})
	o.Postgres.Use(env.Namespace, patroni.Access{TLS: trusted, Version: certificates})
	return certificates, nil
}

// roots returns the environment's CA certificates as PEM. It is empty if there are none yet.
func (o *Observer) roots(ctx context.Context, env *v1alpha1.PawsEnvironment) (string, error) {
	bundle := &corev1.ConfigMap{}
	key := types.NamespacedName{Namespace: env.Namespace, Name: naming.TrustBundle}
	if err := o.Reader.Get(ctx, key, bundle); client.IgnoreNotFound(err) != nil {
		return "", fmt.Errorf("read the ConfigMap %s: %w", key, err)
	}
	return bundle.Data[pods.TrustKey], nil
}

// etcdMembers returns the number of etcd members to probe. During scaling that includes members that join or leave.
func (o *Observer) etcdMembers(ctx context.Context, env *v1alpha1.PawsEnvironment) int32 {
	running := &corev1.PodList{}
	if err := o.Reader.List(ctx, running, client.InNamespace(env.Namespace),
		client.MatchingLabels(naming.Selector(env, naming.Etcd)), client.UnsafeDisableDeepCopy); err != nil {
		return env.Spec.Etcd.Replicas
	}
	return max(env.Spec.Etcd.Replicas, int32(len(running.Items)))
}

func (o *Observer) report(env *v1alpha1.PawsEnvironment, s Snapshot, apps []health.Component) health.Report {
	r := health.Report{Environment: env.Name, Namespace: env.Namespace}
	var postgres, cache, sentinel health.Component
	postgres, r.Synchronous, r.Leader = patroni.Verdict(env.Spec.Postgres, s.Postgres)
	cache, sentinel, r.RedisMaster = redis.Verdict(env.Spec.Redis, s.Redis)
	r.Components = append(
		[]health.Component{etcd.Verdict(env.Spec.Etcd.Replicas, s.Etcd), postgres, cache, sentinel},
		apps...)
	for i := range r.Components {
		c := &r.Components[i]
		r.Overall = health.Worst(r.Overall, c.Health)
		c.Members = slices.Clone(c.Members) // those of apps are kept for the next report
		for j := range c.Members {          // these messages contain text from members, apps and kubelet
			c.Members[j].Message = health.Excerpt(c.Members[j].Message, health.MaxForeign)
		}
	}
	return r
}
