package services

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"
)

const portRedis = 6379

// Keys in database 0: the lease of each database, and the set of databases that contain only data
// of jobs.
const (
	keyLease   = "pawskind:ci:db:"
	keyScratch = "pawskind:ci:scratch"
)

// leaseTime is longer than any job runs. If a run is killed, its lease expires.
const leaseTime = 7 * time.Hour

// databases is the default number of databases in Redis. Number 0 belongs to the application.
const databases = 16

// keyspace is a Redis database with a user that has access to no other one.
type keyspace struct {
	env            Environment
	number         int
	user, password string
}

// redis reserves a database in the environment's Redis and opens the service's ports.
func (s *service) redis(ctx context.Context, env Environment) (string, error) {
	admin := redisClient(env, 0)
	defer func() { _ = admin.Close() }()
	err := retry(ctx, readyTimeout, func(ctx context.Context) (bool, error) {
		err := admin.Ping(ctx).Err()
		return err == nil || redis.IsAuthError(err), err
	})
	if err != nil {
		return "", err
	}
	space, err := reserveKeyspace(ctx, env, admin)
	if err != nil {
		return "", err
	}
	// If it fails, the database is reusable when the lease expires.
	s.undo.addWithContext(func(ctx context.Context) { _ = space.release(ctx) })
	if err := space.make(ctx, admin); err != nil {
		return "", err
	}
	port, err := s.openPorts(portRedis, redisProxy{space}.serve)
	s.address.Env = map[string]string{
		"REDIS_HOST": loopback, "REDIS_PORT": port, "REDIS_URL": "redis://" + loopback + ":" + port,
	}
	return fmt.Sprintf("database %d of the environment's Redis", space.number), err
}

func redisClient(env Environment, database int) *redis.Client {
	return redis.NewClient(&redis.Options{
		Addr: env.Redis, Username: env.RedisUser, Password: env.RedisPassword, TLSConfig: env.RedisTLS,
		DB: database, Protocol: 2, DisableIdentity: true, PoolSize: 1, ContextTimeoutEnabled: true,
	})
}

// reserveKeyspace reserves a database that is empty or has only data of earlier jobs.
func reserveKeyspace(ctx context.Context, env Environment, admin *redis.Client) (*keyspace, error) {
	for n := 1; n < databases; n++ {
		k := &keyspace{env: env, number: n, user: fmt.Sprintf("pawskind-ci-%d", n), password: rand.Text()}
		taken, err := admin.SetNX(ctx, k.lease(), k.password[:8], leaseTime).Result()
		if err != nil {
			return nil, err
		}
		if !taken {
			continue
		}
		reusable, err := k.isReusable(ctx, admin)
		if reusable {
			return k, nil
		}
		// It can contain keys of another application.
		if err = errors.Join(err, admin.Del(context.WithoutCancel(ctx), k.lease()).Err()); err != nil {
			return nil, err
		}
	}
	return nil, errors.New("all of its databases are in use")
}

func (k *keyspace) lease() string { return keyLease + strconv.Itoa(k.number) }

// isReusable reports whether the database is empty or has only data of earlier jobs.
func (k *keyspace) isReusable(ctx context.Context, admin *redis.Client) (bool, error) {
	left, err := admin.SIsMember(ctx, keyScratch, k.number).Result()
	if err != nil || left {
		return left, err
	}
	size, err := k.inDatabase(ctx, "DBSIZE")
	return size == int64(0), err
}

// inDatabase runs one command in the database as the environment's user.
func (k *keyspace) inDatabase(ctx context.Context, command string) (any, error) {
	client := redisClient(k.env, k.number)
	defer func() { _ = client.Close() }()
	return client.Do(ctx, command).Result()
}

// rules returns the password and the permissions of the user. It has no access to the server's configuration, to
// other databases and servers, and to what all databases share: channels, functions and cached
// scripts.
func (k *keyspace) rules() []string {
	return []string{
		"reset", "on", ">" + k.password,
		"~*", "+@all", "-@admin", "-copy", "-flushall", "-function", "-migrate", "-move", "-reset", "-swapdb",
		"-script|flush", "-script|kill", "-waitaof", "-select", "+select|" + strconv.Itoa(k.number),
	}
}

// make empties the database and creates its user.
func (k *keyspace) make(ctx context.Context, admin *redis.Client) error {
	if err := admin.SAdd(ctx, keyScratch, k.number).Err(); err != nil {
		return err
	}
	if _, err := k.inDatabase(ctx, "FLUSHDB"); err != nil {
		return err
	}
	return admin.ACLSetUser(ctx, k.user, k.rules()...).Err()
}

// release deletes the user, which closes its connections, and empties the database.
func (k *keyspace) release(ctx context.Context) error {
	if err := k.env.Identify(ctx); err != nil { // another program may have taken the port during the job
		return err
	}
	admin := redisClient(k.env, 0)
	defer func() { _ = admin.Close() }()
	if err := admin.ACLDelUser(ctx, k.user).Err(); err != nil {
		return err
	}
	if _, err := k.inDatabase(ctx, "FLUSHDB"); err != nil {
		return err
	}
	if err := admin.SRem(ctx, keyScratch, k.number).Err(); err != nil {
		return err
	}
	return admin.Del(ctx, k.lease()).Err()
}
