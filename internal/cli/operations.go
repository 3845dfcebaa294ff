package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"

	"github.com/paws360/pawskind/internal/host/kube"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// OperationResult is the result of an operation on PostgreSQL.
type OperationResult struct {
	Operation string  `json:"operation"`
	Member    string  `json:"member,omitempty"`
	Before    string  `json:"leaderBefore,omitempty"`
	Leader    string  `json:"leader,omitempty"`
	Seconds   float64 `json:"seconds"`
}

// Operate runs a switchover, failover or reinit and waits until it is finished.
func (a *App) Operate(ctx context.Context, o patroni.Operation, member, force string) error {
	client, env, err := a.NamedEnvironment(ctx)
	if err != nil {
		return err
	}
	ask := question(o, member, env.Status.Leader)
	if o == patroni.Reinit { // it deletes the member's data
		err = a.ConfirmLoss(ask)
	} else if !a.Confirm(ask) {
		err = problem.New(problem.Interrupted, "nothing was done")
	}
	if err != nil {
		return err
	}
	result, seconds, err := progress.During(a, func(p *progress.Progress) (r OperationResult, err error) {
		r = OperationResult{Operation: string(o), Member: member}
		p.Show(20, "Waiting for the %s", o)
		r.Before, r.Leader, err = client.Operate(ctx, env, kube.Operation{Kind: o, Member: member, Force: force})
		return r, err
	})
	if err != nil {
		return err
	}
	result.Seconds = seconds
	return a.Show(result, func(out io.Writer) {
		done := fmt.Sprintf("%s is the new leader. The previous leader was %s", result.Leader,
			cmp.Or(result.Before, "unknown"))
		if o == patroni.Reinit {
			done = fmt.Sprintf("%s has a new copy of the data of %s", member, result.Leader)
		}
		_, _ = fmt.Fprintf(out, "%s %s (%.1f s).\n", a.Symbol("✓", "OK"), done, seconds)
	})
}

func question(o patroni.Operation, member, leader string) string {
	switch o {
	case patroni.Reinit:
		return fmt.Sprintf("This will DELETE the data of %s and copy it from %s. Continue?", member, leader)
	case patroni.Failover:
		return fmt.Sprintf("This will make %s the leader. Continue?", member)
	}
	return fmt.Sprintf("This will hand the leadership of %s to %s. Continue?", leader, cmp.Or(member, "the best replica"))
}
