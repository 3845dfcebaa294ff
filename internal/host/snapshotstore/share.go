package snapshotstore

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
)

//go:embed share.sh
var shareScript string

// Share stores files of PostgreSQL only once that its members, or saved snapshots, have in common. It returns the size
// of the snapshot in a folder of the store.
func (c Copier) Share(ctx context.Context, store Store, folder string) (int64, error) {
	list, err := store.List()
	if err != nil {
		return 0, err
	}
	const mounted = "/snapshots"
	arguments := []string{
		"run", "--rm", "--name=" + sharing(store), "--pull=never", "--network=none", "--user=0",
		"--security-opt=label=disable", "--volume=" + c.Data.Source(store.Folder) + ":" + mounted, "--entrypoint=bash",
		c.Image, "-c", shareScript, "share",
		Store{mounted}.Data(folder),
	}
	for _, one := range list {
		if one.Saved() {
			arguments = append(arguments, Store{mounted}.Data(one.Name))
		}
	}
	if err := confined.WriteFile(filepath.Join(store.Path(folder), sharedDescription), nil, 0o600); err != nil {
		return 0, err
	}
	output, err := c.Data.Engine.Output(ctx, arguments...)
	if err != nil {
		_ = c.EndSharing(context.WithoutCancel(ctx), store)
		return 0, fmt.Errorf("store equal files once: %w", err)
	}
	return strconv.ParseInt(strings.TrimSpace(string(output)), 10, 64)
}

// sharing returns the name of the container that looks for equal files in a store.
func sharing(store Store) string {
	return fmt.Sprintf("pawskind-share-%x", sha256.Sum256([]byte(store.Folder)))[:32]
}

// EndSharing ends what an interrupted command has left: the end of the engine's client does not stop a container. It
// would make links in the next snapshot while that is written.
func (c Copier) EndSharing(ctx context.Context, store Store) error {
	left, err := c.Data.Engine.Output(ctx, "ps", "--all", "--quiet", "--filter", "name=^"+sharing(store)+"$")
	if err != nil || len(left) == 0 {
		return err
	}
	return c.Data.Engine.Remove(ctx, sharing(store))
}
