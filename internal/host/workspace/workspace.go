// Package workspace is a project on this machine: the environment that its files declare, its container engine and its
// cluster.
package workspace

import (
	"context"
	"time"

	"github.com/paws360/pawskind/internal/host/cluster"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/preflight"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

// Workspace is what all commands need to work with a project.
type Workspace struct {
	Config *project.Config
	// Notify prints a note for the user, and Detail a message that only --verbose shows.
	Notify, Detail func(format string, args ...any)
}

// Engine returns the container engine, or a problem that explains why it does not work.
func (w *Workspace) Engine(ctx context.Context) (*engine.Engine, error) {
	e, err := engine.Detect(ctx, w.Config.Provider)
	if err == nil {
		return e, nil
	}
	facts := preflight.Facts{Profile: w.Config.Profile}
	facts.EngineState, facts.EngineMessage = preflight.StateOf(err)
	return nil, preflight.Errors(preflight.Judge(facts))
}

// Cluster returns the cluster with the project's name and its nodes, for commands that only read. It can be another's.
func (w *Workspace) Cluster(ctx context.Context) (*cluster.Cluster, []cluster.Node, error) {
	c, err := w.namedCluster(ctx)
	if err != nil {
		return nil, nil, err
	}
	nodes, err := c.Nodes(ctx)
	return c, nodes, err
}

func (w *Workspace) namedCluster(ctx context.Context) (*cluster.Cluster, error) {
	e, err := w.Engine(ctx)
	if err != nil {
		return nil, err
	}
	return cluster.New(e, w.Config.Name, w.KindLogger(nil)), nil
}

// KindLogger passes kind's steps on. All other messages are details.
func (w *Workspace) KindLogger(step func(string)) cluster.Logger {
	return cluster.Logger{Step: step, Detail: func(message string) { w.Detail("%s", message) }}
}

// apiTimeout limits the wait for the API of a running cluster.
const apiTimeout = 5 * time.Second

// Client returns a client for the cluster, which must be running.
func (w *Workspace) Client(ctx context.Context) (*kube.Client, error) {
	return w.ClientWithin(ctx, apiTimeout)
}

// ClientWithin waits for the API for at most the timeout.
func (w *Workspace) ClientWithin(ctx context.Context, timeout time.Duration) (*kube.Client, error) {
	c, nodes, err := w.Cluster(ctx)
	if err != nil {
		return nil, err
	}
	switch cluster.StateOf(nodes) {
	case cluster.Absent:
		return nil, problem.New(problem.ClusterMissing, "the cluster %s does not exist", w.Config.Name)
	case cluster.Stopped:
		return nil, problem.New(problem.ClusterStopped, "the cluster %s is stopped", w.Config.Name)
	case cluster.Paused:
		return nil, problem.New(problem.ClusterStopped, "the cluster %s is paused", w.Config.Name).Do("Run pawskind resume")
	}
	config, err := c.RESTConfig(ctx)
	if err != nil {
		return nil, err
	}
	ready, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	if err := cluster.WaitForAPI(ready, config); err != nil {
		return nil, err
	}
	return kube.NewClient(config)
}

// IsRunning reports whether the project's cluster runs. Without an engine it does not.
func (w *Workspace) IsRunning(ctx context.Context) (bool, error) {
	_, nodes, err := w.Cluster(ctx)
	return err == nil && cluster.StateOf(nodes) == cluster.Running, err
}
