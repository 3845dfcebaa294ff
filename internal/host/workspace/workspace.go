// Package workspace is a project on this machine: the environment that its files declare, its container engine and its
// cluster.
package workspace

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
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

// Cluster returns the project's cluster and its nodes.
func (w *Workspace) Cluster(ctx context.Context) (*cluster.Cluster, []cluster.Node, error) {
	e, err := w.Engine(ctx)
	if err != nil {
		return nil, nil, err
	}
	c := cluster.New(e, w.Config.Name, w.KindLogger(nil))
	nodes, err := c.Nodes(ctx)
	return c, nodes, err
}

// CheckOwner returns an error if another project created the cluster, because this project has
// other secrets and data. If the cluster's data folder no longer exists, any project may use the
// cluster.
func (w *Workspace) CheckOwner(ctx context.Context, c *cluster.Cluster, nodes []cluster.Node) error {
	folder, err := c.Volumes(ctx, nodes)
	if err != nil {
		return err
	}
	if folder == "" || strings.HasSuffix(folder, w.Config.ClusterData()) { // an engine in a VM adds a prefix
		return nil
	}
	if _, err := os.Stat(folder); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return w.OtherProject(folder) // an unreadable folder belongs to another user
}

// OwnCluster returns the cluster, or an error if it belongs to another project.
func (w *Workspace) OwnCluster(ctx context.Context) (*cluster.Cluster, []cluster.Node, error) {
	c, nodes, err := w.Cluster(ctx)
	if err == nil {
		err = w.CheckOwner(ctx, c, nodes)
	}
	return c, nodes, err
}

// OwnClient returns a client for commands that change the cluster.
func (w *Workspace) OwnClient(ctx context.Context) (*kube.Client, error) {
	if _, _, err := w.OwnCluster(ctx); err != nil {
		return nil, err
	}
	return w.Client(ctx)
}

// FollowName changes to the project of the cluster that the command names, so that restarts, drills and faults work
// from every folder. Commands that delete databases stay with the project of their folder.
func (w *Workspace) FollowName(ctx context.Context) error {
	if !w.Config.Named() {
		return nil
	}
	c, nodes, err := w.Cluster(ctx)
	if err != nil {
		return err
	}
	data, err := c.Volumes(ctx, nodes)
	if err != nil {
		return err
	}
	if strings.HasSuffix(data, w.Config.ClusterData()) { // an engine in a VM adds a prefix
		return nil
	}
	root, found := strings.CutSuffix(data, filepath.Join("/", project.LocalFolder, "data", w.Config.Name))
	if _, err := os.Stat(root); !found || err != nil {
		return nil //nolint:nilerr // OwnCluster explains it
	}
	config, err := project.Load(root, nil, map[string]string{"name": w.Config.Name, "provider": w.Config.Provider})
	if err == nil {
		w.Load(ctx, config)
	}
	return err
}

// OtherProject returns the problem that the cluster has its data in the folder of another project.
func (w *Workspace) OtherProject(folder string) error {
	return problem.New(
		problem.OtherProject,
		"the cluster %s belongs to another project: its data is in %s",
		w.Config.Name,
		folder,
	)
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
	config, err := c.RESTConfig()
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
