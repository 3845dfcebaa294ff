// Command pawskind runs a highly available PAWS360 stack on this machine.
package main

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"runtime/debug"
	"strings"
	"syscall"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/internal/problem"
)

// version is set by the build.
var version = "dev"

// init gives a program from 'go install' the version of its module.
func init() {
	if info, ok := debug.ReadBuildInfo(); ok && version == "dev" && strings.HasPrefix(info.Main.Version, "v") {
		version = info.Main.Version
	}
}

// terminationLimit is how long a command may tidy up after SIGTERM. The next command completes what it leaves.
const terminationLimit = 2 * time.Minute

func main() {
	klog.SetLogger(logr.Discard()) // errors that users can act on are returned
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // as with nohup
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	exitAfterSIGTERM(terminationLimit)
	err := cli.Run(ctx, version, os.Args[1:])
	stop()
	var status problem.Status
	if errors.As(err, &status) {
		os.Exit(int(status))
	}
	os.Exit(problem.Exit(err))
}

// exitAfterSIGTERM ends the process a while after SIGTERM, also if the command ignores its context.
func exitAfterSIGTERM(limit time.Duration) {
	terminated := make(chan os.Signal, 1)
	signal.Notify(terminated, syscall.SIGTERM)
	go func() {
		<-terminated
		time.Sleep(limit)
		os.Exit(problem.ExitInterrupted)
	}()
}
