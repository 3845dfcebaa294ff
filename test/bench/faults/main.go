// Command faults measures the write gap of faults. It runs each scenario alternately on pawskind's
// stack and on the same stack from plain manifests, without an operator, in the same cluster. The
// clients and the judgement are the same. It prints a table and writes all figures as JSON.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"sigs.k8s.io/kind/pkg/log"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/drill"
	"github.com/paws360/pawskind/test/apps"
	"github.com/paws360/pawskind/test/bench/machine"
)

const name = "pawskind-bench"

// measured lists the scenarios with a target. All of them also work on the plain stack.
var measured = []string{
	"leader-kill", "leader-delete", "switchover", "leader-crash", "leader-crash-whole", "leader-freeze",
	"redis-kill", "redis-delete", "redis-freeze",
}

type bench struct {
	ctx            context.Context
	checkout, home string
	engine         *engine.Engine
	cluster        string
	plain          *plain
	results        results
}

func main() {
	runs := flag.Int("runs", 20, "repetitions of each scenario")
	starts := flag.Int("starts", 0, "starts of each stack to measure first, without apps")
	scenarios := flag.String("scenarios", strings.Join(measured, ","), "scenarios to measure")
	only := flag.String("only", "", "measure only pawskind or plain; both alternately if empty")
	home := flag.String("home", "", "project of a running stack to measure; a new one if empty")
	fast := flag.Bool("fast", false, "use Patroni's faster timings instead of production's")
	out := flag.String("out", "bench-faults.json", "file of the figures")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, *starts, *runs, strings.Split(*scenarios, ","), *only, *home, *out, *fast); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, starts, runs int, scenarios []string, only, home, out string, fast bool) (err error) {
	b := &bench{ctx: ctx, home: home, results: results{Time: time.Now().UTC(), Machine: machine.Here()}}
	if b.checkout, err = os.Getwd(); err != nil {
		return err
	}
	if b.engine, err = engine.Detect(ctx, os.Getenv("PAWSKIND_PROVIDER")); err != nil {
		return err
	}
	end, err := b.stack()
	defer end()
	if err != nil {
		return err
	}
	if only != "pawskind" {
		if b.plain, err = b.plainStack(); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, b.plain.remove(namespace)) }()
	}
	if starts > 0 {
		if b.plain == nil {
			return errors.New("starts are measured on both stacks: omit -only")
		}
		if err := b.starts(starts); err != nil {
			return err
		}
	}
	if b.plain != nil && runs > 0 {
		if err := b.plain.start(ctx); err != nil {
			return err
		}
	}
	b.results.Timings = "ttl 30 s, loop_wait 10 s, retry_timeout 10 s"
	if fast {
		b.results.Timings = "ttl 20 s, loop_wait 5 s, retry_timeout 5 s, primary_start_timeout 0"
		if err := b.useFastTimings(); err != nil {
			return err
		}
	}
	for i := range runs {
		for _, scenario := range scenarios {
			s, known := drill.FindScenario(scenario)
			if !known {
				return fmt.Errorf("unknown scenario %q", scenario)
			}
			fmt.Fprintf(os.Stderr, "%s run %d of %d: %s\n", time.Now().Format(time.TimeOnly), i+1, runs, scenario)
			if only != "plain" {
				b.results.add("pawskind", s, b.product(scenario))
			}
			if b.plain != nil {
				b.results.add("plain manifests", s, b.plain.drill(ctx, s, i+1))
			}
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if err := b.results.write(out); err != nil { // keep the results of an interrupted measurement
				return err
			}
		}
	}
	fmt.Print(b.results.table())
	return nil
}

// stack starts pawskind's stack, unless home has a running one. It returns a function that removes
// it.
func (b *bench) stack() (end func(), err error) {
	if b.home != "" {
		b.cluster, err = b.clusterName()
		return func() {}, err
	}
	b.cluster = name
	if b.home, err = os.MkdirTemp("", name+"-"); err != nil {
		return func() {}, err
	}
	end = func() {
		_, _ = b.pawskind("reset", "--confirm", "yes-delete-all-data")
		_ = os.RemoveAll(b.home)
	}
	sample, err := apps.Config(b.checkout, 23000, 28080)
	if err != nil {
		return end, err
	}
	config := fmt.Sprintf("name: %s\nports: {postgres: 25432, redis: 26379}\n%s", name, sample)
	if err := os.WriteFile(filepath.Join(b.home, "pawskind.yaml"), []byte(config), 0o644); err != nil {
		return end, err
	}
	_, err = b.pawskind("up", "--yes")
	return end, err
}

// useFastTimings sets Patroni's faster timings on both stacks.
func (b *bench) useFastTimings() error {
	client, err := b.client()
	if err != nil {
		return err
	}
	env, err := client.Environment(b.ctx, "paws360", "paws360")
	if err != nil {
		return err
	}
	if err := client.PatchEnvironment(b.ctx, env.Namespace, env.Name,
		`{"spec":{"postgres":{"patroni":{"ttl":20,"loopWait":5,"retryTimeout":5,"primaryStartTimeout":0}}}}`); err != nil {
		return err
	}
	if b.plain == nil {
		return nil
	}
	_, err = b.plain.inPod(b.ctx, naming.Member(naming.Postgres, 1), "curl", "-sf", "-X", "PATCH",
		"-d", `{"ttl":20,"loop_wait":5,"retry_timeout":5,"primary_start_timeout":0}`, "http://localhost:8008/config")
	return err
}

// clusterName returns the name of the cluster of the project in home.
func (b *bench) clusterName() (string, error) {
	var status struct {
		Cluster struct {
			Name string `json:"name"`
		} `json:"cluster"`
	}
	out, err := b.pawskind("status", "-o", "json")
	if err != nil {
		return "", err
	}
	if err := json.Unmarshal(out, &status); err != nil {
		return "", fmt.Errorf("read the status: %w", err)
	}
	return status.Cluster.Name, nil
}

// client returns a client for the cluster.
func (b *bench) client() (*kube.Client, error) {
	config, err := cluster.New(b.engine, b.cluster, log.NoopLogger{}).RESTConfig(b.ctx)
	if err != nil {
		return nil, err
	}
	return kube.NewClient(config)
}

// product drills pawskind's stack once with the command pawskind drill.
func (b *bench) product(scenario string) outcome {
	out, err := b.pawskind("drill", scenario, "--yes", "-o", "json", "--reports", filepath.Join(b.home, "reports"))
	var result drill.Result
	if json.Unmarshal(out, &result) == nil && len(result.Runs) == 1 {
		return outcome{judged: result.Runs[0]}
	}
	return outcome{err: errors.Join(errors.New("the drill gave no result"), err)}
}

func (b *bench) pawskind(args ...string) ([]byte, error) {
	command := exec.CommandContext(b.ctx, filepath.Join(b.checkout, "bin/pawskind"), args...)
	command.Dir = b.home
	out, err := command.Output()
	if exit := (*exec.ExitError)(nil); errors.As(err, &exit) {
		err = fmt.Errorf("pawskind %s: %w\n%s", strings.Join(args, " "), err, exit.Stderr)
	}
	return out, err
}
