package kube

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"time"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/operatorapi"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// Operation is an operation on PostgreSQL.
type Operation struct {
	Kind patroni.Operation
	// Member is the new leader, or the replica to copy again. A switchover needs none.
	Member string
	// Force is patroni.ForcePhrase to accept that writes may be lost.
	Force string
}

// Operate runs an operation and waits until it is finished. It returns the leaders before and after it.
func (c *Client) Operate(
	ctx context.Context, env *v1alpha1.PawsEnvironment, o Operation,
) (before, leader string, err error) {
	ctx, cancel := context.WithTimeout(ctx, OperationTimeout)
	defer cancel()
	before, err = c.RunOperation(ctx, env, o)
	if err != nil {
		return "", "", err
	}
	after, err := c.AwaitEnvironment(ctx, env.Namespace, env.Name, func(e *v1alpha1.PawsEnvironment) bool {
		return operationDone(o, before, e)
	})
	if err != nil {
		return "", "", problem.OrInterrupted(ctx, problem.New(problem.EnvironmentTimeout,
			"the %s started but did not finish within %s", o.Kind, OperationTimeout))
	}
	return before, after.Status.Leader, nil
}

// RunOperation asks the operator to run an operation on PostgreSQL. It returns the previous leader.
func (c *Client) RunOperation(ctx context.Context, env *v1alpha1.PawsEnvironment, o Operation) (string, error) {
	path := fmt.Sprintf("v1/namespaces/%s/environments/%s/actions/%s", env.Namespace, env.Name, o.Kind)
	body, err := c.callOperator(ctx, http.MethodPost, path, map[string]string{"member": o.Member, "force": o.Force})
	var answer operatorapi.ActionAnswer
	if json.Unmarshal(body, &answer) != nil && err == nil {
		err = fmt.Errorf("the operator's answer cannot be read: %.100s", body)
	}
	switch {
	case answer.Forcible:
		return "", problem.New(problem.WouldLoseData, "%s is refused: %s", o.Kind, answer.Error).
			Do("Acknowledged writes may be lost; to do it all the same: --force %s", patroni.ForcePhrase)
	case answer.Error != "":
		return "", problem.New(problem.OperationRefused, "%s is refused: %s", o.Kind, answer.Error)
	case err != nil:
		return "", problem.New(problem.OperatorUnreachable, "the operator does not answer, so nothing was done").Because(err)
	}
	return answer.Leader, nil
}

// OperationTimeout limits an operation on PostgreSQL.
const OperationTimeout = 90 * time.Second

// operationDone reports whether the status shows the result of the operation.
func operationDone(o Operation, before string, env *v1alpha1.PawsEnvironment) bool {
	if o.Kind != patroni.Reinit {
		leader := env.Status.Leader
		return leader != "" && leader != before && (o.Member == "" || leader == o.Member)
	}
	for _, m := range env.Status.Members {
		if m.Name == o.Member {
			return m.Health == v1alpha1.Healthy
		}
	}
	return false
}
