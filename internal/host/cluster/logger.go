package cluster

import (
	"fmt"
	"strings"
	"unicode"

	"sigs.k8s.io/kind/pkg/log"
)

// Logger receives kind's messages. Steps go to Step, all other messages to Detail.
type Logger struct {
	// Step is called with each step of kind, such as "Starting control-plane".
	Step func(string)
	// Detail is called with all other messages. It may be nil.
	Detail func(string)
}

var _ log.Logger = Logger{}

// Warn implements log.Logger.
func (l Logger) Warn(message string) { l.detail(message) }

// Warnf implements log.Logger.
func (l Logger) Warnf(format string, args ...any) { l.detail(fmt.Sprintf(format, args...)) }

// Error implements log.Logger.
func (l Logger) Error(message string) { l.detail(message) }

// Errorf implements log.Logger.
func (l Logger) Errorf(format string, args ...any) { l.detail(fmt.Sprintf(format, args...)) }

// V implements log.Logger.
func (l Logger) V(level log.Level) log.InfoLogger { return infoLogger{l, level} }

func (l Logger) detail(message string) {
	if l.Detail != nil {
		l.Detail(strings.TrimSpace(message))
	}
}

type infoLogger struct {
	Logger
	level log.Level
}

func (i infoLogger) Enabled() bool { return i.level <= 0 || i.Detail != nil && i.level <= 3 }

func (i infoLogger) Infof(format string, args ...any) { i.Info(fmt.Sprintf(format, args...)) }

func (i infoLogger) Info(message string) {
	step, isStep := strings.CutPrefix(message, " • ")
	switch {
	case isStep && i.level <= 0:
		if i.Step != nil {
			i.Step(plain(step))
		}
	case i.level <= 0 && strings.HasPrefix(message, " ✓ "):
	case i.Enabled():
		i.detail(message)
	}
}

// plain removes emojis and trailing dots.
func plain(step string) string {
	step = strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(step), "..."))
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if r > unicode.MaxLatin1 {
			return -1
		}
		return r
	}, step))
}
