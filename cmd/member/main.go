// Command member runs in the pods of the databases: it starts and stops their servers, labels their roles, hands over
// and takes up new secrets.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"strings"

	"github.com/paws360/pawskind/internal/member/etcdpod"
	"github.com/paws360/pawskind/internal/member/inpod"
	"github.com/paws360/pawskind/internal/member/patronipod"
	"github.com/paws360/pawskind/internal/member/redispod"
	"github.com/paws360/pawskind/internal/member/serverimage"
)

func main() {
	// A member has a fraction of a CPU, and the program stays in the memory of its pod.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(20)
	status, err := run(context.Background(), os.Args[1:])
	if err != nil {
		var ended *exec.ExitError
		if errors.As(err, &ended) {
			os.Exit(ended.ExitCode())
		}
		fmt.Fprintln(os.Stderr, "member:", err)
		os.Exit(1)
	}
	os.Exit(status)
}

func run(ctx context.Context, arguments []string) (status int, err error) {
	if filepath.Base(os.Args[0]) == "etcdctl" { // a link to this program
		return 0, etcdpod.Control(arguments)
	}
	if len(arguments) < 2 {
		return 0, errors.New("usage: member SYSTEM COMMAND")
	}
	switch arguments[0] {
	case "install":
		return 0, install(arguments[1])
	case "examine":
		return 0, serverimage.Examine(ctx, arguments[1], arguments[len(arguments)-1])
	case "adapt":
		return 0, serverimage.Adapt(arguments[1])
	case "connect":
		return 0, inpod.Connect(ctx, arguments[1], os.Stdin, os.Stdout)
	}
	command, rest := arguments[0]+" "+arguments[1], arguments[2:]
	switch command {
	case "etcd start":
		return 0, etcdpod.Start()
	case "patroni start":
		return 0, patronipod.Start(ctx)
	case "patroni watch":
		return 0, patronipod.Watch(ctx, strings.Join(rest, ""))
	case "patroni callback":
		return 0, patronipod.Callback(ctx, rest)
	case "patroni clone":
		return 0, patronipod.Clone(ctx, rest)
	case "patroni post-bootstrap":
		return 0, patronipod.PostBootstrap(ctx, rest)
	case "redis start":
		return redispod.StartServer(ctx)
	case "redis stop":
		return 0, redispod.StopServer(ctx)
	case "redis ping":
		return 0, redispod.Ping(ctx)
	case "redis cli":
		return 0, redispod.CLI(rest)
	case "sentinel start":
		return 0, redispod.StartSentinel(ctx)
	case "sentinel watch":
		return 0, redispod.WatchSentinel(ctx)
	}
	return 0, fmt.Errorf("unknown command %q", command)
}

// install copies this program, for images that lack it.
func install(path string) error {
	program, err := os.ReadFile("/proc/self/exe")
	if err != nil {
		return fmt.Errorf("read this program: %w", err)
	}
	return os.WriteFile(path, program, 0o755)
}
