package engine

import (
	"context"
	"fmt"
	"io"
	"strings"
)

// Export writes a tar archive with the merged files of all layers of an image.
func (e *Engine) Export(ctx context.Context, out io.Writer, ref string) error {
	// The container is never started, so its command does not have to exist.
	id, err := e.Output(ctx, "create", "--network=none", ref, "/none")
	if err != nil {
		return fmt.Errorf("open %s: %w", ref, err)
	}
	container := strings.TrimSpace(string(id))
	defer func() { _ = e.Run(context.WithoutCancel(ctx), "rm", container) }()
	if err := e.Stream(ctx, nil, out, "export", container); err != nil {
		return fmt.Errorf("read the files of %s: %w", ref, err)
	}
	return nil
}
