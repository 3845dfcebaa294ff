package up

import (
	"context"
	"fmt"
	"strings"

	"github.com/paws360/pawskind/internal/stack/fault"
)

// undoFaults undoes active faults, because their targets cannot become healthy. If the user keeps
// the faults, up does not wait for a healthy environment.
func (s *Start) undoFaults(ctx context.Context) error {
	env, err := s.client.Environment(ctx, s.env.Namespace, s.env.Name)
	if err != nil {
		return err
	}
	active, faults := fault.Active(fault.Statuses(env.Status), nil)
	if !active {
		return nil
	}
	s.Clear()
	question := fmt.Sprintf("Faults are active (%s), so the environment cannot become healthy. Undo them?", faults)
	if !s.user.Confirm(question) {
		s.Wait = false
		return nil
	}
	removed, err := s.client.RemoveFaults(ctx, env.Namespace, env.Name, nil)
	if err != nil || len(removed) == 0 { // they may have ended by themselves
		return err
	}
	s.Note("%s Undid active faults: %s", s.user.Symbol("⚠ WARNING:", "WARNING:"), strings.Join(removed, ", "))
	return nil
}
