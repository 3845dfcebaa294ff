package volumes

import (
	"archive/tar"
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/engine/enginetest"
)

// shell runs a script of the node on this machine.
func shell(t *testing.T, in io.Reader, script string, args ...string) string {
	t.Helper()
	command := exec.Command("sh", append([]string{"-c", script, "sh"}, args...)...)
	command.Stdin = in
	out, err := command.CombinedOutput()
	require.NoError(t, err, string(out))
	return string(out)
}

func TestScripts_FillAVolumeOnce(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "next")
	require.NoError(t, os.Mkdir(folder, 0o755))
	state := func() string { return shell(t, strings.NewReader(folder+"\n"), stateScript) }
	require.Equal(t, "\n", state())

	var archive bytes.Buffer
	w := tar.NewWriter(&archive)
	require.NoError(t, w.WriteHeader(&tar.Header{Name: ".next/", Typeflag: tar.TypeDir, Mode: 0o750}))
	require.NoError(t, w.WriteHeader(&tar.Header{Name: ".next/page", Mode: 0o644, Size: 1}))
	_, err := w.Write([]byte("a"))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	shell(t, &archive, fillScript, folder, "web:1")
	require.FileExists(t, filepath.Join(folder, "page"))
	require.Equal(t, "web:1\n", state())

	require.NoError(t, os.Remove(filepath.Join(folder, "page")))
	require.Equal(t, "web:1\n", state(), "a running pod uses the empty folder")
}

func TestScripts_RememberAnEmptyVolume(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "uploads")
	shell(t, nil, emptyScript, folder, "web:1")
	require.DirExists(t, folder)
	require.Equal(t, "web:1\n", shell(t, strings.NewReader(folder+"\n"), stateScript))
}

func TestScripts_KeepFilesFromElsewhere(t *testing.T) {
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "row"), nil, 0o600))
	require.Equal(t, "kept\n", shell(t, strings.NewReader(folder+"\n"), stateScript))
}

// With an empty input, docker exec -i sometimes never ends.
func TestFill_UnpacksNothingIfTheImageLacksTheFolder(t *testing.T) {
	e := enginetest.New(t, "docker", `cp*) echo 'Could not find the file /uploads in container' >&2; exit 1 ;;`)
	uploads := Volume{Folder: "/data", Image: "web:1", Target: "/uploads"}
	require.NoError(t, Fill(t.Context(), e.Engine, "node", []Volume{uploads}))
	require.Contains(t, e.Calls(), emptyScript)
	require.NotContains(t, e.Calls(), fillScript)
}
