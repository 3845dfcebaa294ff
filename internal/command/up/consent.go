package up

import (
	"context"
)

// askConsent asks before the project gets more than its folder. What its cluster has already counts as answered.
func (s *Start) askConsent(ctx context.Context) error {
	return s.AskConsent(ctx, func(question string) error {
		s.Clear()
		return s.user.ConfirmLoss(question)
	}, s.Existing(ctx, s.client))
}
