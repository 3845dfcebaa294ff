package build

import (
	"context"
	"regexp"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/local/engine"
	"github.com/paws360/pawskind/internal/noregistry"
)

// registryTimeout limits the wait for a registry's answer.
const registryTimeout = 10 * time.Second

// refused matches answers of a registry that works but does not provide this image.
var refused = regexp.MustCompile(
	`(?i)manifest unknown|not found|denied|unauthorized|toomanyrequests|no matching manifest`,
)

// pull pulls an image. After a registry could not be reached, it is not asked again.
func (b *Builder) pull(ctx context.Context, ref string) error {
	if noregistry.Offline() {
		return engine.ErrNoAnswer
	}
	b.pulling.Lock()
	defer b.pulling.Unlock()
	registry, _, _ := strings.Cut(engine.FullName(ref), "/")
	if err := b.unreachable[registry]; err != nil {
		return err
	}
	b.Progress.Show(-1, "pulling image %s", ref)
	err := b.Engine.Pull(ctx, ref, registryTimeout)
	if err != nil && ctx.Err() == nil && !refused.MatchString(err.Error()) {
		if b.unreachable == nil {
			b.unreachable = map[string]error{}
		}
		b.unreachable[registry] = err
	}
	return err
}

// pullAll pulls images. It returns those that cannot be had, and why.
func (b *Builder) pullAll(ctx context.Context, bases []base) (missing []base, reason error) {
	for _, one := range bases {
		if err := b.pull(ctx, one.ref); err != nil && !noregistry.Base(ctx, b.Engine, b.Root, one.ref) {
			missing, reason = append(missing, one), err
		}
	}
	return missing, reason
}
