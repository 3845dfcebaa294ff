package queryapi

import (
	"context"
	"errors"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/naming"
	"github.com/paws360/pawskind/internal/stack/operatorapi"
	"github.com/paws360/pawskind/internal/stack/patroni"
)

// actionTimeout limits the wait for Patroni's answer, which comes when the action is complete. Patroni finishes an
// action that takes longer, such as a failover that waits until the lease of a frozen leader ends.
const actionTimeout = 20 * time.Second

// action runs an operation on PostgreSQL. It probes the members first, and refuses an operation that would lose data.
func (s *Server) action(w http.ResponseWriter, request *http.Request, operation patroni.Operation) {
	ctx, cancel := context.WithTimeout(request.Context(), actionTimeout)
	defer cancel()
	env := &v1alpha1.PawsEnvironment{}
	key := types.NamespacedName{Namespace: request.PathValue("namespace"), Name: request.PathValue("name")}
	if err := s.Reader.Get(ctx, key, env); err != nil {
		answer(w, http.StatusNotFound, operatorapi.ActionAnswer{Error: err.Error()})
		return
	}
	snapshot, err := s.Observer.Probe(ctx, env)
	if err != nil {
		answer(w, http.StatusInternalServerError, operatorapi.ActionAnswer{Error: err.Error()})
		return
	}
	member := request.URL.Query().Get("member")
	refusal := patroni.Judge(operation, member, snapshot.Postgres)
	if refusal != nil && (!refusal.Forcible || request.URL.Query().Get("force") != patroni.ForcePhrase) {
		answer(w, http.StatusConflict, operatorapi.ActionAnswer{Error: refusal.Why, Forcible: refusal.Forcible})
		return
	}
	log.FromContext(ctx).
		Info("action", "environment", key, "action", operation, "member", member, "forced", refusal != nil)
	secrets, err := s.Observer.Credentials(ctx, env)
	if err != nil { // no request was sent to Patroni
		answer(w, http.StatusBadGateway, operatorapi.ActionAnswer{Error: err.Error()})
		return
	}
	err = s.Observer.Postgres.Do(
		ctx,
		env.Namespace,
		operation,
		member,
		secrets.CurrentAndPrevious(naming.KeyPatroniPassword),
		snapshot.Postgres,
	)
	status, body := actionResult(snapshot.Report.Leader, err)
	answer(w, status, body)
}

// actionResult returns the answer after a request to Patroni.
func actionResult(leader string, err error) (int, operatorapi.ActionAnswer) {
	switch {
	case err == nil:
		return http.StatusOK, operatorapi.ActionAnswer{Leader: leader}
	case errors.Is(err, context.DeadlineExceeded):
		return http.StatusAccepted, operatorapi.ActionAnswer{Leader: leader}
	}
	return http.StatusBadGateway, operatorapi.ActionAnswer{Error: err.Error()}
}
