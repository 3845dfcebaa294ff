package node

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/progress"
)

// compiler is a go command that hangs when it compiles the second program for the first time.
const compiler = `#!/bin/sh
note() { echo "$1" >>LOG; }
case "$*" in
build*/one*) note one ;;
build*/two*) note two; [ "$(grep -c two LOG)" = 1 ] && exec sleep 60 ;;
esac
exec GO "$@"
`

// A first start takes long because it compiles programs. If it is interrupted, the next one continues.
func TestCompile_ContinuesAfterAnInterruption(t *testing.T) {
	all := sources
	t.Cleanup(func() { sources = all })
	sources = []source{{program: "one", module: ".", pkg: "./one"}, {program: "two", module: ".", pkg: "./two"}}
	root, programs, bin := t.TempDir(), t.TempDir(), t.TempDir()
	write := func(file, content string) {
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(content), 0o755))
	}
	write(filepath.Join(root, "go.mod"), "module example\n")
	for _, s := range sources {
		write(filepath.Join(root, s.program, "main.go"), "package main\n\nfunc main() {}\n")
	}
	installed, err := exec.LookPath("go")
	require.NoError(t, err)
	log := filepath.Join(programs, "log")
	write(filepath.Join(programs, "go"), strings.NewReplacer("LOG", log, "GO", installed).Replace(compiler))
	t.Setenv("PATH", programs+":"+os.Getenv("PATH"))
	compiled := func() string {
		content, _ := os.ReadFile(log)
		return strings.Join(strings.Fields(string(content)), " ")
	}
	image := &Image{Options: Options{Root: root, Progress: progress.New(t.Output(), progress.Style{})}, bin: bin}

	ctx, interrupt := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- image.compile(ctx) }()
	require.Eventually(t, func() bool { return compiled() == "one two" }, time.Minute, 10*time.Millisecond)
	interrupt()
	require.Error(t, <-ended)
	require.NoError(t, image.compile(t.Context()))
	require.Equal(t, "one two two", compiled())
	require.FileExists(t, filepath.Join(bin, "two"))
}
