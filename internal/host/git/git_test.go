package git

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// A clone can have a folder with the files of a bare repository.
func TestCommand_RunsNoProgramOfARepository(t *testing.T) {
	folder := t.TempDir()
	marker := filepath.Join(t.TempDir(), "ran")
	setUp := exec.Command("sh", "-ec", `git init -q real && touch real/a && git -C real add a
		mv real/.git app && cd app && git config --file config core.bare false
		git config --file config core.worktree . && git config --file config core.fsmonitor "touch $0; false"`, marker)
	setUp.Dir = folder
	out, err := setUp.CombinedOutput()
	require.NoError(t, err, string(out))
	_ = Command(t.Context(), filepath.Join(folder, "app"), "ls-files", "-co").Run()
	require.NoFileExists(t, marker)
	_ = exec.Command("git", "-C", filepath.Join(folder, "app"), "ls-files", "-co").Run()
	require.FileExists(t, marker, "plain git runs it")
}

func TestTracked_LooksIntoAFolderThatPosesAsARepository(t *testing.T) {
	top := t.TempDir()
	setUp := exec.Command("sh", "-ec", `git init -q && git init -q --bare 'a[p]p' && ln -s 'a[p]p' linked && cd 'a[p]p'
		mkdir Data other && ln -s / Data/link && touch objects/a refs/a other/a && cd .. && git add . && touch linked/Data/b`)
	setUp.Dir = top
	out, err := setUp.CombinedOutput()
	require.NoError(t, err, string(out))
	for _, folder := range []string{"a[p]p", "linked"} {
		require.Equal(t, []Entry{{Link, "Data/link"}}, Tracked(filepath.Join(top, folder), "data"))
	}
	require.Equal(t, []Entry{{Link, "linked"}}, Tracked(top, "linked"))
	require.Empty(t, Tracked(t.TempDir(), "data"))
}
