package images

import (
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/progress"
)

// A node without the image could not restart its containers if the new one does not arrive.
func TestReplace_KeepsTheOldImageUntilTheNewOneIsLoaded(t *testing.T) {
	folder := t.TempDir()
	program, calls := filepath.Join(folder, "docker"), filepath.Join(folder, "calls")
	text := "#!/bin/sh\necho \"$*\" >>" + calls + "\ncase \"$*\" in *'images ls'*) echo pawskind.invalid/etcd:1;; esac\n"
	require.NoError(t, os.WriteFile(program, []byte(text), 0o755))
	b := &Builder{Engine: &engine.Engine{Kind: program}, Progress: progress.New(io.Discard, progress.Style{})}
	require.NoError(t, b.Replace(t.Context(), []string{"node"}, "pawskind.invalid/etcd:1"))
	made, err := os.ReadFile(calls)
	require.NoError(t, err)
	require.Contains(t, string(made), "exec -i node ctr --namespace=k8s.io images import")
	require.NotContains(t, string(made), "images rm")
}
