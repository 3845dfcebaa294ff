package doctor

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/drill/visit"
	"github.com/paws360/pawskind/internal/local/install"
	"github.com/paws360/pawskind/internal/local/workspace"
	"github.com/paws360/pawskind/internal/patroni"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/progress"
)

const (
	// recovery is how long requests continue after each change, because pools can keep broken connections.
	recovery = 15 * time.Second
	// firstAnswer is how long an app may take until it answers without a failover.
	firstAnswer = time.Minute
)

func errNoVisitors() error {
	return problem.New(problem.NoService, "no app on this host answers HTTP requests").
		Do("Set hostPort for an app in pawskind.yaml")
}

// Failover is a test of the published apps: they get requests while the PostgreSQL leader and the Redis master move.
type Failover struct {
	Client *install.Client
	Env    *v1alpha1.PawsEnvironment
	// Progress shows each part of the test.
	Progress *progress.Progress
	visitors []*visit.Visitor
	moves    []move
}

// NewFailover returns the test for the published apps of a project, or an error if it could show nothing.
func NewFailover(ctx context.Context, w *workspace.Workspace) (*Failover, error) {
	if _, err := w.Desired(ctx); err != nil { // has the host ports
		return nil, err
	}
	client, env, err := w.OwnEnvironment(ctx)
	if err != nil {
		return nil, err
	}
	f := &Failover{Client: client, Env: env, visitors: visitorsOf(env, w.Addresses(env)), moves: possibleMoves(env)}
	if len(f.visitors) == 0 {
		return nil, errNoVisitors()
	}
	if len(f.moves) == 0 {
		return nil, problem.New(problem.OperationRefused, "no database can fail over: each has a single member").
			Do("Start the stack with the profile full")
	}
	return f, nil
}

// Run moves the leaders, and returns a visitor for each app that answers HTTP requests.
func (f *Failover) Run(ctx context.Context) ([]*visit.Visitor, error) {
	if err := f.awaitApps(ctx); err != nil {
		return nil, err
	}
	visiting, stop := context.WithCancel(ctx)
	defer stop()
	done := make(chan struct{})
	go func() {
		defer close(done)
		visit.Each(f.visitors, func(v *visit.Visitor) { v.Run(visiting) })
	}()
	for i, move := range f.moves {
		f.Progress.Show(10+45*i, "Moving the %s", move.what)
		if err := move.do(ctx, f.Client, f.Env); err != nil {
			return nil, err
		}
		f.Progress.Show(30+45*i, "Sending requests after the %s has moved", move.what)
		if err := visit.Pause(ctx, recovery); err != nil {
			return nil, problem.New(problem.Interrupted, "interrupted")
		}
	}
	stop()
	<-done
	return f.visitors, nil
}

// JudgeVisitors returns the problem of the first app that has not survived the test, or nil.
func JudgeVisitors(visitors []*visit.Visitor) error {
	for _, v := range visitors {
		switch {
		case v.Broken != "":
			return problem.New(problem.AppNotStarted, "%s fails without a failover, too", v.Name).Do("Run pawskind doctor")
		case !v.Verdict().Recovered:
			return problem.New(problem.AppNotStarted, "%s did not recover from the failover", v.Name)
		}
	}
	return nil
}

// awaitApps waits until the apps answer, and leaves out those that do not speak HTTP.
func (f *Failover) awaitApps(ctx context.Context) error {
	f.Progress.Show(1, "Waiting until the apps answer")
	visit.Each(f.visitors, func(v *visit.Visitor) { v.Await(ctx, firstAnswer) })
	f.visitors = slices.DeleteFunc(f.visitors, func(v *visit.Visitor) bool {
		if v.Broken == visit.NotHTTP {
			f.Progress.Note("%s is not tested: it %s", v.Name, visit.NotHTTP)
		}
		return v.Broken == visit.NotHTTP
	})
	if ctx.Err() != nil {
		return problem.New(problem.Interrupted, "nothing was done")
	}
	if len(f.visitors) == 0 {
		return errNoVisitors()
	}
	if !slices.ContainsFunc(f.visitors, func(v *visit.Visitor) bool { return v.Broken == "" }) {
		f.moves = nil // there is nothing to learn from them
	}
	return nil
}

// move makes another member of a database the leader.
type move struct {
	what string
	do   func(context.Context, *install.Client, *v1alpha1.PawsEnvironment) error
}

// possibleMoves returns the moves of databases with several members. One that the project does not use has only one.
func possibleMoves(env *v1alpha1.PawsEnvironment) []move {
	var moves []move
	if env.Spec.Postgres.Replicas > 1 {
		moves = append(moves, move{"PostgreSQL leader", moveLeader})
	}
	if env.Spec.Redis.Replicas > 1 {
		moves = append(moves, move{"Redis master", moveMaster})
	}
	return moves
}

func moveLeader(ctx context.Context, client *install.Client, env *v1alpha1.PawsEnvironment) error {
	_, _, err := client.Operate(ctx, env, install.Operation{Kind: patroni.Switchover})
	return err
}

// moveMaster deletes the master's pod, which hands over before it ends.
func moveMaster(ctx context.Context, client *install.Client, env *v1alpha1.PawsEnvironment) error {
	ctx, cancel := context.WithTimeout(ctx, install.OperationTimeout)
	defer cancel()
	current, err := client.Environment(ctx, env.Namespace, env.Name)
	if err != nil {
		return err
	}
	before := current.Status.RedisMaster
	if err := client.Kube.CoreV1().Pods(env.Namespace).Delete(ctx, before, metav1.DeleteOptions{}); err != nil {
		return fmt.Errorf("delete the pod of the Redis master: %w", err)
	}
	_, err = client.AwaitEnvironment(ctx, env.Namespace, env.Name, func(e *v1alpha1.PawsEnvironment) bool {
		return e.Status.RedisMaster != "" && e.Status.RedisMaster != before
	})
	return err
}

// visitorsOf returns a visitor for each published app. It requests the app's drill page, its health or its first page.
func visitorsOf(env *v1alpha1.PawsEnvironment, addresses []workspace.Address) []*visit.Visitor {
	var list []*visit.Visitor
	for _, spec := range env.Spec.Apps {
		for _, address := range addresses {
			if address.Name != spec.Name || !strings.HasPrefix(address.Address, "http") {
				continue
			}
			pages := []string{address.Address + "/"}
			if path := cmp.Or(spec.DrillPath, spec.Health.Path); strings.HasPrefix(path, "/") && path != "/" {
				pages = append([]string{address.Address + path}, pages...)
			}
			list = append(list, &visit.Visitor{Name: spec.Name, Pages: pages})
		}
	}
	return list
}
