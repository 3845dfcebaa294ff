package engine

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"time"

	"github.com/distribution/reference"
)

// ErrNoAnswer means that a registry cannot be reached. A registry that refuses a pull has answered.
var ErrNoAnswer = errors.New("the registry does not answer")

// Limits of the wait for a registry's first answer. The download can take longer.
const (
	// AnswerTimeout is longer than the engines' own limits for a connection, so a slow registry is not taken for none.
	AnswerTimeout = time.Minute
	// ProbeTimeout is for an image whose replacement exists already.
	ProbeTimeout = 3 * time.Second
)

var (
	// answered matches the first line after the registry's answer: of Docker, or of Podman.
	answered = regexp.MustCompile(`Pulling from|Getting image source|Copying`)
	// unreachable matches how the engines report that no connection was made.
	unreachable = regexp.MustCompile(`(?i)\bdial (tcp|udp)\b|no such host|i/o timeout|handshake timeout|` +
		`Client\.Timeout exceeded|context deadline exceeded`)
)

// Provide pulls the image if the engine does not have it.
func (e *Engine) Provide(ctx context.Context, ref string) error {
	if e.HasImage(ctx, ref) {
		return nil
	}
	return e.Pull(ctx, ref, AnswerTimeout)
}

// PullIfOnline is Pull, but returns ErrNoAnswer at once if the user has set PAWSKIND_OFFLINE=1.
func (e *Engine) PullIfOnline(ctx context.Context, ref string, timeout time.Duration) error {
	if os.Getenv("PAWSKIND_OFFLINE") == "1" {
		return fmt.Errorf("%s cannot be pulled: %w (PAWSKIND_OFFLINE is set)", ref, ErrNoAnswer)
	}
	return e.Pull(ctx, ref, timeout)
}

// Pull pulls an image. It returns ErrNoAnswer if the registry cannot be reached, or does not answer within the timeout.
func (e *Engine) Pull(ctx context.Context, ref string, timeout time.Duration) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	silence := fmt.Errorf("%s cannot be pulled: %w within %s", ref, ErrNoAnswer, timeout)
	out := &answer{timer: time.AfterFunc(timeout, func() { cancel(silence) })}
	defer out.timer.Stop()
	command := exec.CommandContext(ctx, e.Kind, "pull", e.pullName(ref))
	command.Stdout, command.Stderr = out, out
	command.WaitDelay = time.Second // a credential helper can keep the output open
	if err := command.Run(); err == nil {
		return nil
	}
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	cause := errorLine(out.text.String())
	if unreachable.MatchString(cause) && !answered.Match(out.text.Bytes()) {
		return fmt.Errorf("%s cannot be pulled: %w: %s", ref, ErrNoAnswer, cause)
	}
	return fmt.Errorf("%s cannot be pulled: %s", ref, cause)
}

// pullName returns the name by which the engine pulls what Docker would. Podman refuses a name without a registry on
// Fedora, and older versions refuse a tag beside a digest.
func (e *Engine) pullName(ref string) string {
	if full, err := reference.ParseDockerRef(ref); err == nil && e.Kind == "podman" {
		return full.String()
	}
	return ref
}

// answer collects a command's output, and stops the timer when the output shows that the registry answered.
type answer struct {
	text  bytes.Buffer
	timer *time.Timer
}

func (a *answer) Write(p []byte) (int, error) {
	if answered.Match(p) {
		a.timer.Stop()
	}
	return a.text.Write(p)
}
