package pipeline

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/paws360/pawskind/internal/command/ci/tree"
)

// Changed returns when the fingerprint of the repository differs from before and stays the same for
// one interval. Saving many files therefore counts as one change.
func (p *Pipeline) Changed(ctx context.Context, before string, every time.Duration) error {
	ticker := time.NewTicker(every)
	defer ticker.Stop()
	last := ""
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
		now, err := p.Fingerprint(ctx)
		if err != nil {
			return err
		}
		if now != before && now == last {
			return nil
		}
		last = now
	}
}

// Fingerprint returns a digest of the names, sizes and times of all files that git does not ignore,
// except this program's own output.
func (p *Pipeline) Fingerprint(ctx context.Context) (string, error) {
	names, err := tree.List(ctx, p.Repo)
	if err != nil {
		return "", errors.Join(ctx.Err(), err)
	}
	sum := sha256.New()
	for _, name := range names {
		info, err := os.Lstat(filepath.Join(p.Repo, name))
		if err != nil {
			fmt.Fprintf(sum, "%q gone\n", name)
			continue
		}
		if slices.ContainsFunc(p.Outputs, func(own os.FileInfo) bool { return os.SameFile(own, info) }) {
			continue
		}
		fmt.Fprintf(sum, "%q %d %d %v\n", name, info.Size(), info.ModTime().UnixNano(), info.Mode())
	}
	return string(sum.Sum(nil)), nil
}
