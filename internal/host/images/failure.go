package images

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// BuildError is a build that the engine could not finish.
type BuildError struct {
	Image string
	// Log is what the build printed.
	Log string
	Err error
}

func (e *BuildError) Error() string {
	return fmt.Sprintf("build image %s: %v:\n%s", e.Image, e.Err, e.Tail(15))
}

// Unwrap returns the error of the engine's command.
func (e *BuildError) Unwrap() error { return e.Err }

var (
	// color matches escape sequences, which the classic builder adds to standard errors.
	color = regexp.MustCompile(`\x1b\[[0-9;]*m`)
	// engineLine matches what the builder itself prints about a step, and the package that Go names before its errors.
	engineLine = regexp.MustCompile(
		`^ ---> |^Removing intermediate container |^The command '.*' returned a non-zero code|^# [\w./-]+$`)
	errorWord = regexp.MustCompile(`(?i)\b(error|err!|fatal|cannot|not found|denied|failed)\b`)
	warning   = regexp.MustCompile(`(?i)\bwarn(ing)?:`)
)

// step returns the output of the failed step.
func (e *BuildError) step() []string {
	lines := strings.Split(strings.TrimSpace(color.ReplaceAllString(e.Log, "")), "\n")
	for i, line := range slices.Backward(lines) {
		if stepLine.MatchString(line) {
			lines = lines[i+1:]
			break
		}
	}
	return slices.DeleteFunc(lines, func(line string) bool {
		return strings.TrimSpace(line) == "" || engineLine.MatchString(line)
	})
}

// Tail returns the last lines that the failed step printed.
func (e *BuildError) Tail(count int) string {
	lines := e.step()
	return strings.Join(lines[max(0, len(lines)-count):], "\n")
}

// Reason returns the line that most likely names the cause.
func (e *BuildError) Reason() string {
	lines := e.step()
	if len(lines) == 0 {
		return e.Err.Error()
	}
	isError := func(line string) bool { return errorWord.MatchString(line) && !warning.MatchString(line) }
	i := slices.IndexFunc(lines, isError)
	return strings.TrimSpace(lines[max(i, 0)])
}

// Reason returns the last line of an error about an image, or what the failed step of its build says.
func Reason(err error) string {
	var failed *BuildError
	if errors.As(err, &failed) {
		return failed.Reason()
	}
	lines := strings.Split(strings.TrimSpace(err.Error()), "\n")
	return lines[len(lines)-1]
}
