package workspace

import (
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/problem"
)

// User is the user of a command. Work that has questions between its steps gets one, and does not know the terminal.
type User interface {
	progress.Display
	// Note shows a message, and Done one that reports a success.
	Note(format string, args ...any)
	Done(format string, args ...any)
	Warn(problems problem.List)
	Symbol(symbol, plain string) string
	IsVerbose() bool
	// CanAsk reports whether the user can answer questions.
	CanAsk() bool
	// Confirm asks a yes-no question. If the user cannot answer, it returns true.
	Confirm(question string) bool
	// ConfirmLoss asks before data is lost. If the user cannot answer, only --yes agrees.
	ConfirmLoss(question string) error
}
