// Package e2e runs the built pawskind against a real container engine, cluster, databases and browser, like a user.
// The tests share one stack. Each one says what it does with it, and that decides when it runs (stages_test.go).
package e2e

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/test/leftover"
)

const (
	clusterName = "pawskind-e2e"
	node        = clusterName + "-control-plane"

	frontendPort = 13100
	backendPort  = 18180
	postgresPort = 15532
	redisPort    = 16479
)

var (
	// checkout is the repository; home is the directory of the tests' own project.
	checkout, home string
	// engineName is the container engine that pawskind uses: docker or podman.
	engineName string
	// recorded is the data that the last tests search for leaks.
	recorded record
)

func TestMain(m *testing.M) {
	code, err := run(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, "e2e:", err)
		code = 1
	}
	os.Exit(code)
}

func run(m *testing.M) (int, error) {
	flag.Parse()
	err := flag.Set("test.parallel", "1000") // tests that wait for their turn count as running
	if err != nil {
		return 1, err
	}
	if checkout, err = filepath.Abs("../.."); err != nil {
		return 1, err
	}
	used, err := engine.Detect(context.Background(), os.Getenv("PAWSKIND_PROVIDER"))
	if err != nil {
		return 1, err
	}
	engineName = used.Kind
	if home, err = os.MkdirTemp("", "pawskind-e2e-"); err != nil {
		return 1, err
	}
	if err := writeProject(); err != nil {
		return 1, err
	}
	leftover.Claim(engineName, clusterName)
	defer recorded.watch()()
	code := m.Run()
	if code != 0 && os.Getenv("PAWSKIND_E2E_KEEP") != "" {
		fmt.Fprintln(os.Stderr, "the cluster was kept; its project is", home)
		return code, nil
	}
	leftover.Remove(engineName, clusterName)
	for _, known := range project.AllKnown() {
		if project.Within(home, known.Folder) {
			known.Forget()
		}
	}
	return code, os.RemoveAll(home)
}
