package environment

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/stack/etcd"
	"github.com/paws360/pawskind/internal/stack/parity"
	"github.com/paws360/pawskind/internal/stack/patroni"
	"github.com/paws360/pawskind/internal/stack/redis"
)

// Running is what the members of an environment answer.
type Running struct {
	Postgres []patroni.Running
	// Patroni is the dynamic configuration that is in use.
	Patroni map[string]any
	Redis   []redis.Running
	// Sentinels have the settings of the watched master.
	Sentinels []redis.Running
	Etcd      []etcd.MemberFacts
}

// Observed returns the facts of a running environment: what its members answer, and else what its spec declares.
func Observed(env *v1alpha1.PawsEnvironment, running Running) parity.Facts {
	facts := Declared(env)
	members := map[string][]observation{}
	for _, m := range running.Postgres {
		for name, value := range m.Settings {
			key := postgresKey(name)
			if name == "server_version" { // 17.6 (Debian 17.6-0+deb13u1)
				value, _, _ = strings.Cut(value, " ")
			}
			members[key] = append(members[key], observation{m.Name, value})
		}
	}
	if len(running.Postgres) > 0 {
		m := running.Postgres[0]
		for key, value := range map[string]string{
			"postgres.encoding": m.Encoding, "postgres.collation": m.Collation, "postgres.collation.provider": m.Provider,
		} {
			facts.Set(parity.Fact{Key: key, Value: value, Source: m.Name})
		}
		for name, version := range m.Extensions {
			facts.Set(parity.Fact{Key: "postgres.extension." + name, Value: version, Source: m.Name})
		}
	}
	for key, value := range running.Patroni {
		if _, known := facts.Get("patroni." + key); known && key != "postgresql" {
			facts.Set(parity.Fact{Key: "patroni." + key, Value: text(value), Source: "Patroni's configuration"})
		}
	}
	addRedis(members, running)
	for _, m := range running.Etcd {
		if m.Err == "" {
			members["etcd.version"] = append(members["etcd.version"], observation{m.Name, m.Version})
		}
	}
	for key, list := range members {
		facts.Set(merge(key, list))
	}
	return facts
}

// postgresKey returns the fact of a setting that PostgreSQL reports.
func postgresKey(name string) string {
	switch name {
	case "server_version":
		return "postgres.version"
	case "data_checksums":
		return "postgres.checksums"
	}
	return settingPrefix + strings.ToLower(name)
}

// text returns a value of Patroni's configuration. JSON has only one kind of number.
func text(value any) string {
	if n, ok := value.(float64); ok {
		return strconv.FormatFloat(n, 'f', -1, 64)
	}
	return fmt.Sprint(value)
}

func addRedis(members map[string][]observation, running Running) {
	for _, m := range running.Redis {
		for name, value := range m.Settings {
			key := redisPrefix + name
			if name == "version" {
				key = "redis.version"
			}
			members[key] = append(members[key], observation{m.Name, value})
		}
	}
	for _, m := range running.Sentinels {
		for _, name := range []string{"quorum", "down-after-milliseconds", "failover-timeout", "parallel-syncs"} {
			members["sentinel."+name] = append(members["sentinel."+name], observation{m.Name, m.Settings[name]})
		}
	}
}

type observation struct{ member, value string }

// merge returns the value of most members, and names the others.
func merge(key string, list []observation) parity.Fact {
	count := map[string]int{}
	for _, o := range list {
		count[o.value]++
	}
	usual := list[0]
	for _, o := range list {
		if count[o.value] > count[usual.value] {
			usual = o
		}
	}
	fact := parity.Fact{Key: key, Value: usual.value, Source: usual.member}
	for _, o := range list {
		if o.value != usual.value {
			fact.Others = append(fact.Others, o.member+": "+strconv.Quote(o.value))
		}
	}
	return fact
}

// Names returns the settings to ask PostgreSQL and Redis for: those with a rule.
func Names(rules *parity.Rules) (postgres, redis []string) {
	postgres = []string{"server_version", "data_checksums", "TimeZone", "DateStyle", "IntervalStyle"}
	for _, key := range rules.Keys() {
		if name, found := strings.CutPrefix(key, settingPrefix); found {
			postgres = append(postgres, name)
		}
		if name, found := strings.CutPrefix(key, redisPrefix); found {
			redis = append(redis, name)
		}
	}
	return postgres, redis
}
