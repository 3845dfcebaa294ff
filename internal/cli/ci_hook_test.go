package cli

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// repo returns an empty git repository and an app in it.
func repo(t *testing.T) (string, *App) {
	t.Helper()
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	folder, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	require.NoError(t, exec.Command("git", "init", "-q", folder).Run())
	config, err := project.Load(folder, nil, nil)
	require.NoError(t, err)
	return folder, New(&UI{Out: &bytes.Buffer{}, Err: &bytes.Buffer{}}, config, "")
}

func TestCIInstallHook_InstallsAndRemoves(t *testing.T) {
	folder, app := repo(t)
	file := filepath.Join(folder, ".git/hooks/pre-push")
	require.NoError(t, app.CIInstallHook(t.Context(), false))
	info, err := os.Stat(file)
	require.NoError(t, err)
	require.NotZero(t, info.Mode()&0o111, "git runs only hooks that are executable")
	require.NoError(t, exec.Command("sh", "-n", file).Run())

	require.NoError(t, os.Chmod(file, 0o644))
	require.NoError(t, app.CIInstallHook(t.Context(), false), "replaces its own hook")
	info, err = os.Stat(file)
	require.NoError(t, err)
	require.NotZero(t, info.Mode()&0o111)

	require.NoError(t, app.CIInstallHook(t.Context(), true))
	require.NoFileExists(t, file)
	require.NoError(t, app.CIInstallHook(t.Context(), true), "there is nothing to remove")
}

func TestCIInstallHook_KeepsForeignHook(t *testing.T) {
	folder, app := repo(t)
	file := filepath.Join(folder, ".git/hooks/pre-push")
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t, os.WriteFile(file, []byte("#!/bin/sh\necho mine\n"), 0o755))
	for _, remove := range []bool{false, true} {
		err := app.CIInstallHook(t.Context(), remove)
		var p *problem.Problem
		require.ErrorAs(t, err, &p)
		require.Equal(t, problem.HookForeign, p.Code)
	}
	content, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Equal(t, "#!/bin/sh\necho mine\n", string(content))
}

func TestCIInstallHook_RespectsHooksPath(t *testing.T) {
	folder, app := repo(t)
	require.NoError(t, exec.Command("git", "-C", folder, "config", "core.hooksPath", "my hooks").Run())
	require.NoError(t, app.CIInstallHook(t.Context(), false))
	require.FileExists(t, filepath.Join(folder, "my hooks/pre-push"))
	require.NoDirExists(t, filepath.Join(folder, ".git/hooks/pre-push"))
}

func TestCIInstallHook_NeedsRepository(t *testing.T) {
	config, err := project.Load(t.TempDir(), nil, nil)
	require.NoError(t, err)
	app := New(&UI{Out: &bytes.Buffer{}, Err: &bytes.Buffer{}}, config, "")
	require.Equal(t, problem.ExitValidation, problem.Exit(app.CIInstallHook(t.Context(), false)))
}
