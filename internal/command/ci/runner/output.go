package runner

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/paws360/pawskind/internal/command/ci"
)

// output processes what a step writes: lines for the log, and workflow commands.
type output struct {
	leg  *leg
	step string
	// outputs are those of the step. state has the values that it saves for its post step.
	outputs, state map[string]string

	mu      sync.Mutex
	partial []byte
	// paused is the token that ends `::stop-commands::`.
	paused string
	closed bool
	// failed is set by a command that GitHub refuses, which fails the step.
	failed bool
}

func (l *leg) output(step string) *output {
	return &output{leg: l, step: step, outputs: map[string]string{}, state: map[string]string{}}
}

// maxLineLength is the length at which a line without an end is split.
const maxLineLength = 1 << 20

// Write processes each line as soon as it is complete.
func (o *output) Write(p []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for part := range bytes.Lines(p) {
		o.partial = append(o.partial, part...)
		if part[len(part)-1] == '\n' || len(o.partial) > maxLineLength {
			o.line(strings.TrimRight(string(o.partial), "\r\n"))
			o.partial = o.partial[:0]
		}
	}
	return len(p), nil
}

// flush processes the last line if it has no line end.
func (o *output) flush() {
	o.mu.Lock()
	defer o.mu.Unlock()
	if len(o.partial) > 0 {
		o.line(string(o.partial))
		o.partial = nil
	}
}

// close ends the step's output. Later lines of background processes are only written to the log.
func (o *output) close() {
	o.flush()
	o.mu.Lock()
	defer o.mu.Unlock()
	o.closed = true
}

// print writes lines of pawskind itself.
func (o *output) print(format string, args ...any) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for line := range strings.SplitSeq(strings.TrimRight(fmt.Sprintf(format, args...), "\n"), "\n") {
		o.show(line)
	}
}

// warn writes a warning to the log and adds it as an annotation.
func (o *output) warn(format string, args ...any) { o.report("warning", fmt.Sprintf(format, args...)) }

// failedWith reports whether a step with this error has failed, and writes the error in the format of GitHub's runner.
func (o *output) failedWith(err error) bool {
	if err != nil && !errors.Is(err, errFailed) {
		o.flush()
		o.report("error", err.Error())
	}
	return err != nil || o.failed
}

func (o *output) report(level, text string) {
	o.print("##[%s]%s", level, text)
	o.annotate(ci.Annotation{Level: level, Message: text})
}

func (o *output) show(line string) {
	o.leg.journal.line(line)
	if !o.closed {
		o.leg.journal.emit(ci.Event{Kind: ci.Line, Step: o.step, Text: line})
	}
}

func (o *output) annotate(a ci.Annotation) {
	a.Step = o.step
	if relative, err := filepath.Rel(o.leg.machine.workspace(), a.File); err == nil && filepath.IsLocal(relative) {
		a.File = relative
	}
	o.leg.journal.annotate(a)
}

var commandLine = regexp.MustCompile(`^\s*::([A-Za-z][A-Za-z0-9_-]*)(?:\s+(.*?))?::(.*)$`)

// line logs a line or runs the workflow command in it.
func (o *output) line(line string) {
	found := commandLine.FindStringSubmatch(line)
	if o.closed || o.paused != "" || found == nil {
		if o.paused != "" && strings.TrimSpace(line) == "::"+o.paused+"::" {
			o.paused = ""
		}
		o.show(line)
		return
	}
	name, properties, value := strings.ToLower(found[1]), properties(found[2]), unescape.Replace(found[3])
	switch name {
	case "error", "warning", "notice":
		n, _ := strconv.Atoi(properties["line"]) // 0 means unknown
		column, _ := strconv.Atoi(properties["col"])
		o.show("##[" + name + "]" + value)
		o.annotate(ci.Annotation{
			Level: name, File: properties["file"], Line: n, Column: column, Title: properties["title"], Message: value,
		})
	case "add-mask":
		o.leg.in.Mask(value)
		o.show("::add-mask::***")
	case "group", "debug":
		o.show("##[" + name + "]" + value)
	case "endgroup":
		o.show("##[endgroup]")
	case "set-output":
		o.outputs[properties["name"]] = value
	case "save-state":
		o.state[properties["name"]] = value
	case "stop-commands":
		o.paused = value
		o.show(line)
	case "set-env", "add-path":
		o.show("##[error]The command " + name + " is disabled: write to GITHUB_ENV or GITHUB_PATH instead.")
		o.annotate(ci.Annotation{Level: "error", Message: "the command " + name + " is disabled"})
		o.failed = true
	case "echo", "add-matcher", "remove-matcher":
	default:
		o.show(line)
	}
}

func properties(text string) map[string]string {
	all := map[string]string{}
	for one := range strings.SplitSeq(text, ",") {
		if name, value, found := strings.Cut(one, "="); found {
			all[strings.TrimSpace(name)] = unescapeProperty.Replace(value)
		}
	}
	return all
}

// The escapes in the values and the properties of workflow commands.
var (
	unescape         = strings.NewReplacer("%0D", "\r", "%0d", "\r", "%0A", "\n", "%0a", "\n", "%25", "%")
	unescapeProperty = strings.NewReplacer(
		"%0D", "\r", "%0d", "\r", "%0A", "\n", "%0a", "\n", "%3A", ":", "%3a", ":", "%2C", ",", "%2c", ",", "%25", "%",
	)
)
