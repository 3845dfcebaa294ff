package cache

import (
	"context"

	"github.com/redis/go-redis/v9"

	"github.com/paws360/pawskind/internal/command/db/databases"
	"github.com/paws360/pawskind/internal/host/workspace"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/problem"
)

// Connect connects to the Redis master with the apps' rights.
func Connect(ctx context.Context, w *workspace.Workspace) (*redis.Client, error) {
	return connect(ctx, w, naming.RedisUser, naming.KeyRedisPassword)
}

// connect connects to the Redis master by its port on this machine. Another program on that port gets no password.
func connect(ctx context.Context, w *workspace.Workspace, user, key string) (*redis.Client, error) {
	unreachable := problem.New(problem.DatabaseUnreachable, "cannot connect to Redis at port %d", w.Config.Ports.Redis)
	stack, err := databases.Running(ctx, w)
	if err != nil {
		return nil, unreachable.Because(err)
	}
	values, err := w.Credentials(ctx)
	if err != nil {
		return nil, err
	}
	client := redis.NewClient(&redis.Options{
		Addr: stack.Redis, TLSConfig: stack.RedisTLS, Username: user, Password: values[key],
		Protocol: 2, DisableIdentity: true,
	})
	if err := client.Ping(ctx).Err(); err != nil {
		_ = client.Close()
		return nil, unreachable.Because(err)
	}
	return client, nil
}
