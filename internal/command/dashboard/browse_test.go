package dashboard

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// All users of a machine can read the arguments of its processes.
func TestBrowse_KeepsTheLinkOutOfTheArguments(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux: it replaces xdg-open")
	}
	const link = "http://127.0.0.1:7360/open?key=SECRET"
	folder := t.TempDir()
	opened := filepath.Join(folder, "opened")
	script := fmt.Sprintf("#!/bin/sh\n(echo \"$@\"; cat \"$1\") > %[1]s.new; mv %[1]s.new %[1]s\n", opened)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "xdg-open"), []byte(script), 0o755))
	t.Setenv("PATH", folder+":"+os.Getenv("PATH"))
	t.Setenv("DISPLAY", ":0")
	forget, err := Browse(link, filepath.Join(folder, ".local"))
	require.NoError(t, err)
	page := filepath.Join(folder, ".local", "dashboard.html")
	info, err := os.Stat(page)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode())
	var text []byte
	require.Eventually(t, func() bool {
		text, err = os.ReadFile(opened)
		return err == nil
	}, time.Minute, 10*time.Millisecond)
	require.Regexp(t, `^`+page+`\n`, string(text))
	require.Contains(t, string(text), `content="0; url=`+link+`"`)
	forget()
	require.NoFileExists(t, page)
}
