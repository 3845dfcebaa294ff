package keep

import (
	"context"

	"github.com/redis/go-redis/v9"

	"github.com/paws360/pawskind/internal/backup"
)

// changeRedis returns the change that replaces the data of a running Redis.
func changeRedis(client *redis.Client, wanted *backup.RedisData) change {
	var present *backup.RedisData
	return change{
		what: "Redis",
		apply: func(ctx context.Context) (err error) {
			if present, err = backup.ReadRedis(ctx, client); err != nil {
				return err
			}
			return backup.WriteRedis(ctx, client, wanted)
		},
		undo: func(ctx context.Context) error {
			if present == nil {
				return nil
			}
			return backup.WriteRedis(ctx, client, present)
		},
	}
}
