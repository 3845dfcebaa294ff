package backup

import (
	"context"

	"github.com/redis/go-redis/v9"

	"github.com/paws360/pawskind/internal/command/backup/backupformat"
)

// changeRedis returns the change that replaces the data of a running Redis.
func changeRedis(client *redis.Client, wanted *backupformat.RedisData) change {
	var present *backupformat.RedisData
	return change{
		what: "Redis",
		apply: func(ctx context.Context) (err error) {
			if present, err = backupformat.ReadRedis(ctx, client); err != nil {
				return err
			}
			return backupformat.WriteRedis(ctx, client, wanted)
		},
		undo: func(ctx context.Context) error {
			if present == nil {
				return nil
			}
			return backupformat.WriteRedis(ctx, client, present)
		},
	}
}
