package redis

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/redis/go-redis/v9"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/member/redispod/conf"
	"github.com/paws360/pawskind/internal/naming"
)

// Users of the servers and the Sentinels. The default user, which applies to clients that name none, is off.
const (
	userReplication = "replication"
	userSentinel    = "sentinel"
	// UserOperator is used by the operator and by the program in the members' pods.
	UserOperator = "operator"
	// UserPipeline assigns databases to the jobs of a local pipeline.
	UserPipeline = "pipeline"
)

// clientChannels are the ACL rules for the channels of a client: it may subscribe to all of them, and publish to all
// except those that start with "__s". Sentinels trust messages on __sentinel__:hello, so a client that could publish
// there could make them follow another master.
const clientChannels = "&[^_]* &_[^_]* &__[^s]* (&* +subscribe +psubscribe)"

// serverUsers returns the users of a Redis server. The application has full access to its data, with the commands that
// clients and cache libraries send, but cannot change the server or affect other connections. Django, Laravel and Rails
// clear a cache with FLUSHDB, test suites with FLUSHALL. RQ and BullMQ list their workers with CLIENT LIST.
// Spring Session reads with CONFIG GET which events there are. That also shows the password of the replicas, who may
// copy the data, but do no more. WAITAOF would wait for ever, because the pods store the file, not Redis.
func serverUsers() []conf.User {
	return []conf.User{
		{Name: naming.RedisUser, Key: naming.KeyRedisPassword, Rules: "~* " + clientChannels +
			" +@all -@admin -@dangerous +info +keys +role +sort +sort_ro -function|flush " +
			"+flushdb +flushall +swapdb +restore +client|list +config|get -waitaof"},
		{Name: userReplication, Key: naming.KeyRedisReplication, Rules: "+ping +replconf +psync"},
		{Name: userSentinel, Key: naming.KeyRedisMonitor, Rules: "&* +multi +exec +ping +info +role +slaveof +replicaof " +
			"+publish +subscribe +config|rewrite +client|setname +client|kill +script|kill"},
		{Name: UserOperator, Key: naming.KeyRedisOperator, Rules: "+ping +info +role +dbsize +replicaof +config|get " +
			"+config|set +client|setname +client|pause +client|unpause +client|kill +acl|setuser +acl|getuser +slowlog|get"},
		{
			Name: UserPipeline,
			Key:  naming.KeyRedisOperator,
			Rules: "~pawskind:ci* +ping +select +get +set +del +keys +sadd +srem +sismember +dbsize +flushdb " +
				"+acl|setuser +acl|deluser +acl|users",
		},
	}
}

// sentinelUsers returns the users of a Sentinel. The application can only request the master and subscribe to changes.
func sentinelUsers() []conf.User {
	return []conf.User{
		{
			Name: naming.RedisUser,
			Key:  naming.KeySentinelPassword,
			Rules: "&* +ping +info +role +command +client|setname +client|setinfo +client|id " +
				"+subscribe +psubscribe +unsubscribe +punsubscribe " +
				"+sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters " +
				"+sentinel|replicas +sentinel|slaves +sentinel|sentinels",
		},
		{
			Name:  userSentinel,
			Key:   naming.KeyRedisMonitor,
			Rules: "&* +ping +publish +subscribe +client|setname +sentinel|is-master-down-by-addr",
		},
		{
			Name: UserOperator, Key: naming.KeyRedisOperator,
			Rules: "+ping +info +client|setname +sentinel +acl|setuser +acl|getuser",
		},
	}
}

func usersOf(component string) []conf.User {
	if component == naming.Sentinel {
		return sentinelUsers()
	}
	return serverUsers()
}

// defaultUser returns the spec of a component's user for clients that send no user name, or nil if it has none.
func defaultUser(env *v1alpha1.PawsEnvironment, component string) *v1alpha1.RedisDefaultUserSpec {
	if component == naming.Sentinel {
		return env.Spec.Redis.SentinelDefaultUser
	}
	return env.Spec.Redis.DefaultUser
}

// users returns the users with which the members of a component start. The default user has the rights of the
// application's user.
func users(env *v1alpha1.PawsEnvironment, component string) []conf.User {
	list := usersOf(component)
	if spec := defaultUser(env, component); spec != nil {
		list = append(list, conf.User{Name: "default", Key: cmp.Or(spec.PasswordKey, conf.NoPassword), Rules: list[0].Rules})
	}
	return list
}

// secretKeys returns the keys of the Secret that are mounted into a member's pod. Sentinels log in at the servers with
// the same password.
func secretKeys(component string) []string {
	var keys []string
	for _, u := range usersOf(component) {
		keys = append(keys, u.Key)
	}
	return keys
}

// Keys returns the keys of the Secret that have passwords of servers and Sentinels.
func Keys() []string {
	keys := append(secretKeys(naming.Redis), secretKeys(naming.Sentinel)...)
	slices.Sort(keys)
	return slices.Compact(keys)
}

// Passwords are the valid passwords for each key of the Secret, the current one first.
type Passwords map[string][]string

// hashes returns the user's passwords in the form that ACL SETUSER takes.
func (p Passwords) hashes(u conf.User) []any {
	var list []any
	for _, password := range p[u.Key] {
		if password == "" {
			continue
		}
		if hash := conf.Hash(password); !slices.Contains(list, any(hash)) {
			list = append(list, hash)
		}
	}
	return list
}

// SetPasswords replaces the passwords of the users on every server and Sentinel. Open connections continue. Users
// whose key is missing in passwords keep theirs.
func (p *Prober) SetPasswords(ctx context.Context, c Config, passwords Passwords) error {
	return p.forAllMembers(c, func(component string, ordinal int32) error {
		for _, u := range usersOf(component) {
			hashes := passwords.hashes(u)
			if len(hashes) == 0 {
				continue
			}
			command := append([]any{"acl", "setuser", u.Name, "resetpass"}, hashes...)
			if err := p.command(ctx, c, component, ordinal, command...); err != nil {
				return fmt.Errorf("set the passwords of %s at %s: %w", u.Name, naming.Member(component, ordinal), err)
			}
		}
		return nil
	})
}

// SetPeerPasswords sets the password with which every server logs in at its master, and the one with which every
// Sentinel logs in at the servers and the other Sentinels. An empty password changes nothing.
func (p *Prober) SetPeerPasswords(ctx context.Context, c Config, replication, monitor string) error {
	return p.forAllMembers(c, func(component string, ordinal int32) error {
		return p.setPeerPassword(ctx, c, component, ordinal, replication, monitor)
	})
}

func (p *Prober) setPeerPassword(
	ctx context.Context,
	c Config,
	component string,
	ordinal int32,
	replication, monitor string,
) error {
	var commands [][]any
	switch {
	case component == naming.Redis && replication != "":
		commands = [][]any{{"config", "set", "masterauth", replication}}
	case component == naming.Sentinel && monitor != "":
		commands = [][]any{
			{"sentinel", "config", "set", "sentinel-pass", monitor},
			{"sentinel", "set", c.masterName(), "auth-pass", monitor},
		}
	}
	for _, command := range commands {
		if err := p.command(ctx, c, component, ordinal, command...); err != nil {
			return fmt.Errorf("set the password of %s: %w", naming.Member(component, ordinal), err)
		}
	}
	return nil
}

// command sends a command to a member. Its error has no arguments of the command, because they can be passwords.
func (p *Prober) command(ctx context.Context, c Config, component string, ordinal int32, command ...any) error {
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()
	member := func(c Config) *redis.Client {
		if component == naming.Sentinel {
			return p.sentinel(c, ordinal)
		}
		return p.server(c, ordinal)
	}
	err := member(c).Do(ctx, command...).Err()
	if c.Previous != "" && isRefused(err) {
		c.Password = c.Previous
		err = member(c).Do(ctx, command...).Err()
	}
	if err != nil {
		return errors.New(reason(err))
	}
	return nil
}

// forAllMembers calls do for every member in parallel and joins the errors.
func (p *Prober) forAllMembers(c Config, do func(component string, ordinal int32) error) error {
	failed := make([]error, c.Replicas+c.Sentinels)
	var wg sync.WaitGroup
	for o := int32(1); o <= c.Replicas; o++ {
		wg.Go(func() { failed[o-1] = do(naming.Redis, o) })
	}
	for o := int32(1); o <= c.Sentinels; o++ {
		wg.Go(func() { failed[c.Replicas+o-1] = do(naming.Sentinel, o) })
	}
	wg.Wait()
	return errors.Join(failed...)
}
