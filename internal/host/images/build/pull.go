package build

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/noregistry"
)

// pull pulls an image. After a registry did not answer, it is not asked again with this timeout.
func (b *Builder) pull(ctx context.Context, ref string, timeout time.Duration) error {
	b.pulling.Lock()
	defer b.pulling.Unlock()
	host, _, _ := strings.Cut(engine.FullName(ref), "/")
	asked := attempt{host, timeout}
	if b.unanswered[asked] {
		return fmt.Errorf("%s cannot be pulled: %w", ref, engine.ErrNoAnswer)
	}
	b.Progress.Show(-1, "pulling image %s", ref)
	err := b.Engine.PullIfOnline(ctx, ref, timeout)
	if errors.Is(err, engine.ErrNoAnswer) {
		if b.unanswered == nil {
			b.unanswered = map[attempt]bool{}
		}
		b.unanswered[asked] = true
	}
	return err
}

// attempt is a registry with the time that it got for its answer.
type attempt struct {
	host    string
	timeout time.Duration
}

// pullAll pulls images. It returns those that cannot be had, and why. A registry's refusal is the reason, if there was
// one.
func (b *Builder) pullAll(ctx context.Context, bases []base, timeout time.Duration) (missing []base, reason error) {
	for _, one := range bases {
		err := b.pull(ctx, one.ref, timeout)
		if errors.Is(err, engine.ErrNoAnswer) && noregistry.IsBase(one.ref) {
			if failed := noregistry.Base(b.Engine, b.Progress).Make(ctx); failed == nil {
				continue
			}
		}
		if err == nil {
			continue
		}
		missing = append(missing, one)
		if !refused(reason) {
			reason = err
		}
	}
	return missing, reason
}

// refused reports whether a pull failed although its registry answered. Then the user has to log in, wait or correct a
// name, and nothing takes the place of the image.
func refused(err error) bool { return err != nil && !errors.Is(err, engine.ErrNoAnswer) }

// pullsAgain pulls images whose replacements were built earlier, and reports whether the engine has all of them now.
func (b *Builder) pullsAgain(ctx context.Context, bases []base) bool {
	missing, _ := b.pullAll(ctx, bases, engine.ProbeTimeout)
	return len(bases) > 0 && len(missing) == 0
}
