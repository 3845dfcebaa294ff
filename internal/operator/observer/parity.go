package observer

import (
	"context"
	"encoding/json"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/parity"
	"github.com/paws360/pawskind/internal/stack/parity/environment"
	"github.com/paws360/pawskind/internal/stack/pods"
)

// parityInterval is how often the facts of a running environment are read. A setting that was changed by hand is seen
// after this time.
const parityInterval = 15 * time.Second

// ParityFacts returns the facts of a running environment: settings as its members use them, and else what the spec
// declares.
func (o *Observer) ParityFacts(ctx context.Context, env *v1alpha1.PawsEnvironment) (parity.Facts, error) {
	secrets, err := o.Credentials(ctx, env)
	if err != nil {
		return parity.Facts{}, err
	}
	roots, err := o.roots(ctx, env)
	if err != nil {
		return parity.Facts{}, err
	}
	postgres, cache := environment.Names(parity.BuiltIn())
	config := RedisConfig(env, secrets.Password(naming.KeyRedisOperator), roots)
	running := environment.Running{
		Postgres: o.Postgres.RunningSettings(ctx, env.Namespace, env.Spec.Postgres.Replicas,
			secrets.CurrentAndPrevious(naming.KeyPostgresPassword), postgres, MemberTimeout),
		Redis:     o.Redis.RunningSettings(ctx, config, cache),
		Sentinels: o.Redis.RunningSentinelSettings(ctx, config),
		Etcd:      o.Etcd.Probe(ctx, env.Namespace, env.Spec.Etcd.Replicas, MemberTimeout).Members,
	}
	if len(running.Postgres) > 0 {
		running.Patroni, _ = o.Postgres.Configuration(ctx, env.Namespace, running.Postgres[0].Name)
	}
	return environment.Observed(env, running), nil
}

// parityMemory keeps the facts between two reads, which happen beside the probes: a member that does not answer must
// not delay their verdict.
type parityMemory struct {
	mu         sync.Mutex
	reading    bool
	facts      *parity.Facts
	read       time.Time
	generation int64
}

// latest returns the last facts of the environment, and reads them again after parityInterval or if the spec has
// changed.
func (m *parityMemory) latest(ctx context.Context, o *Observer, env *v1alpha1.PawsEnvironment) *parity.Facts {
	m.mu.Lock()
	defer m.mu.Unlock()
	if env.Spec.Parity == nil {
		m.facts = nil
		return nil
	}
	if !m.reading && (m.facts == nil || m.generation != env.Generation || time.Since(m.read) >= parityInterval) {
		m.reading = true
		go m.refresh(ctx, o, env)
	}
	return m.facts
}

func (m *parityMemory) refresh(ctx context.Context, o *Observer, env *v1alpha1.PawsEnvironment) {
	facts, err := o.ParityFacts(ctx, env)
	m.mu.Lock()
	defer m.mu.Unlock()
	m.reading, m.read, m.generation = false, time.Now(), env.Generation
	if err != nil {
		log.FromContext(ctx).Error(err, "failed to read the facts of the environment")
		return
	}
	m.facts = &facts
}

// parityDigest returns the facts without their sources, which can be another member each time.
func parityDigest(facts *parity.Facts) string {
	if facts == nil {
		return ""
	}
	values := map[string]any{}
	for _, f := range facts.Facts {
		values[f.Key] = []any{f.Value, f.Others}
	}
	text, _ := json.Marshal(values)
	return pods.Digest(string(text))
}
