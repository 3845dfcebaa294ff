package up

import (
	"context"
)

// askConsent asks before the project gets more than its folder.
func (s *Start) askConsent(ctx context.Context) (err error) {
	s.grant, err = s.AskConsent(ctx, func(question string) error {
		s.Clear()
		return s.user.ConfirmLoss(question)
	})
	return err
}
