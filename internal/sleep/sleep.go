// Package sleep waits in a way that a context can end.
package sleep

import (
	"context"
	"time"
)

// For waits for the duration. It returns the context's error if the context ends first.
func For(ctx context.Context, d time.Duration) error {
	if d <= 0 {
		return ctx.Err()
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
