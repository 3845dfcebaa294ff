package redis

import (
	"context"
	"sync"

	"github.com/redis/go-redis/v9"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/member/redispod/conf"
	"github.com/paws360/pawskind/internal/member/redispod/replication"
	"github.com/paws360/pawskind/internal/naming"
)

// Settings returns the settings with which servers start, except the parameters of the spec.
func Settings(env *v1alpha1.PawsEnvironment) map[string]string {
	return conf.Server{MinReplicas: minReplicas(env.Spec.Redis), MaxMemory: maxMemory(env.Spec.Redis.Resources)}.Settings()
}

// SentinelSettings returns the settings with which Sentinels watch the master.
func SentinelSettings(env *v1alpha1.PawsEnvironment) map[string]string {
	return conf.Sentinel{
		Quorum: int(env.Spec.Redis.Quorum), DownAfterMilliseconds: int(env.Spec.Redis.DownAfterMilliseconds),
	}.Settings()
}

// Running are the settings of a running server or Sentinel.
type Running struct {
	Name     string
	Settings map[string]string
}

// RunningSettings fetches the named settings and the version of each server. Servers that do not answer are left out.
func (p *Prober) RunningSettings(ctx context.Context, c Config, names []string) []Running {
	return each(c.Replicas, func(ordinal int32) (Running, error) {
		ctx, cancel := context.WithTimeout(ctx, c.Timeout)
		defer cancel()
		r := Running{Name: naming.Member(naming.Redis, ordinal), Settings: map[string]string{}}
		pipe := p.server(c, ordinal).Pipeline()
		words := []any{"config", "get"}
		for _, name := range names {
			words = append(words, name)
		}
		settings := redis.NewMapStringStringCmd(ctx, words...)
		_ = pipe.Process(ctx, settings)
		info := pipe.Info(ctx, "server")
		if _, err := pipe.Exec(ctx); err != nil {
			return r, err
		}
		for name, value := range settings.Val() {
			r.Settings[name] = conf.Effective(name, value)
		}
		r.Settings["version"] = replication.ParseInfo(info.Val())["redis_version"]
		return r, nil
	})
}

// RunningSentinelSettings fetches the settings with which each Sentinel watches the master.
func (p *Prober) RunningSentinelSettings(ctx context.Context, c Config) []Running {
	return each(c.Sentinels, func(ordinal int32) (Running, error) {
		ctx, cancel := context.WithTimeout(ctx, c.Timeout)
		defer cancel()
		master := redis.NewMapStringStringCmd(ctx, "sentinel", "master", c.masterName())
		err := p.sentinel(c, ordinal).Process(ctx, master)
		return Running{Name: naming.Member(naming.Sentinel, ordinal), Settings: master.Val()}, err
	})
}

// each asks all members in parallel and returns the answers in their order.
func each(count int32, ask func(ordinal int32) (Running, error)) []Running {
	answers := make([]Running, count)
	var wg sync.WaitGroup
	for i := range answers {
		wg.Go(func() {
			if r, err := ask(int32(i) + 1); err == nil {
				answers[i] = r
			}
		})
	}
	wg.Wait()
	var list []Running
	for _, r := range answers {
		if r.Name != "" {
			list = append(list, r)
		}
	}
	return list
}
