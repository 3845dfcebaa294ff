// Package cli implements the commands of pawskind and their output.
package cli

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"regexp"
	"strings"

	"golang.org/x/term"

	"github.com/paws360/pawskind/api/v1alpha1"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/logs"
)

// Formats of -o.
const (
	Text = "text"
	JSON = "json"
	YAML = "yaml"
)

// UI is the input and output of a command. Results go to Out, everything else to Err.
type UI struct {
	In  io.Reader
	Out io.Writer
	Err io.Writer
	// Format is text, json or yaml.
	Format string
	// Yes answers all questions, Quiet hides progress and notes, and Verbose adds details.
	Yes, Quiet, Verbose bool
	// Symbols allows non-ASCII characters, and Colour allows escape sequences.
	Symbols, Colour bool
	// Asks is set if a user can answer questions, and Redraws if the progress can redraw a line.
	Asks, Redraws bool
	// Terminal is set if a person reads Out.
	Terminal bool
	Width    int
	// Interrupted ends the wait for an answer.
	Interrupted <-chan struct{}
	// Rename, if set, replaces the names of commands in messages. A kubectl plugin is called in another way.
	Rename func(string) string
	// hide, if set, returns the mask for messages and results.
	hide func() *mask.Set
}

// NewUI returns the UI for the standard streams of this process.
func NewUI(noSymbols bool) *UI {
	in, out, errs := isTerminal(os.Stdin), isTerminal(os.Stdout), isTerminal(os.Stderr)
	dumb := os.Getenv("TERM") == "dumb"
	ui := &UI{
		In: os.Stdin, Out: os.Stdout, Err: os.Stderr, Format: Text,
		Symbols:  !noSymbols && utf8Locale(),
		Colour:   out && !dumb && os.Getenv("NO_COLOR") == "",
		Terminal: out,
		Asks:     in && errs, Redraws: errs && !dumb && !noSymbols,
	}
	if width, _, err := term.GetSize(int(os.Stderr.Fd())); err == nil {
		ui.Width = width
	}
	return ui
}

func isTerminal(f *os.File) bool { return term.IsTerminal(int(f.Fd())) }

// utf8Locale reports whether the locale uses UTF-8. It assumes so if no locale is set.
func utf8Locale() bool {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		if value := strings.ToUpper(os.Getenv(name)); value != "" {
			return strings.Contains(value, "UTF-8") || strings.Contains(value, "UTF8") || value == "C" || value == "POSIX"
		}
	}
	return true
}

// Progress returns a progress display for this UI.
func (ui *UI) Progress() *progress.Progress {
	return progress.New(ui.Err,
		progress.Style{Terminal: ui.Redraws, Symbols: ui.Symbols, Quiet: ui.Quiet, Width: ui.Width})
}

// message returns a line for Err.
func (ui *UI) message(text string) string {
	if ui.Rename != nil {
		text = ui.Rename(text)
	}
	text = ui.secrets().Known(text) // a remedy can have PASSWORD=VALUE, and the dashboard's link has a token
	return plain(text) + "\n"
}

// ownColour matches what paint writes.
var ownColour = regexp.MustCompile(`\x1b\[(0|2|3[123])m|\n`)

// plain removes the control characters that names in a project's files can have. They could hide a note or change a
// question.
func plain(text string) string {
	var clean strings.Builder
	colours := append(ownColour.FindAllString(text, -1), "")
	for i, part := range ownColour.Split(text, -1) {
		clean.WriteString(logs.Plain(part) + colours[i])
	}
	return clean.String()
}

// Note prints a message to Err, unless Quiet is set.
func (ui *UI) Note(format string, args ...any) {
	if !ui.Quiet {
		_, _ = io.WriteString(ui.Err, ui.message(fmt.Sprintf(format, args...)))
	}
}

// Done prints a note that reports a success.
func (ui *UI) Done(format string, args ...any) {
	ui.Note("%s %s", ui.Symbol("✓", "OK"), fmt.Sprintf(format, args...))
}

// Warn prints problems that do not stop the command.
func (ui *UI) Warn(problems problem.List) {
	for _, p := range problems {
		_, _ = io.WriteString(ui.Err, ui.paint(yellow, ui.Symbol("⚠ WARNING:", "WARNING:"))+" "+ui.message(p.Error()))
	}
}

// Fail prints the problems that end the command.
func (ui *UI) Fail(err error) {
	for _, p := range problem.Of(err) {
		_, _ = io.WriteString(ui.Err, ui.message(p.Error()))
	}
}

// IsVerbose reports whether the user wants details.
func (ui *UI) IsVerbose() bool { return ui.Verbose }

// CanAsk reports whether a user can answer questions.
func (ui *UI) CanAsk() bool { return ui.Asks }

// Confirm asks a yes-no question. Without a terminal it returns true.
func (ui *UI) Confirm(question string) bool {
	if ui.Yes || !ui.Asks {
		return true
	}
	answer := strings.ToLower(ui.ask(question + " [y/N] "))
	return answer == "y" || answer == "yes"
}

// ConfirmLoss asks before data is lost. Without a terminal, only --yes agrees.
func (ui *UI) ConfirmLoss(question string) error {
	if !ui.Yes && !ui.Asks {
		return problem.New(problem.NotConfirmed, "nothing was done. %s", strings.TrimSuffix(question, " Continue?")).
			Do("Run the command again with --yes")
	}
	if !ui.Confirm(question) {
		return problem.New(problem.Interrupted, "nothing was done")
	}
	return nil
}

func (ui *UI) ask(question string) string {
	_, _ = fmt.Fprint(ui.Err, plain(question))
	answers := make(chan string, 1)
	go func() {
		answer, _ := bufio.NewReader(ui.In).ReadString('\n')
		answers <- answer
	}()
	select {
	case answer := <-answers:
		return strings.TrimSpace(answer)
	case <-ui.Interrupted:
		return ""
	}
}

const (
	red    = "31"
	green  = "32"
	yellow = "33"
	faint  = "2"
)

func (ui *UI) paint(colour, text string) string {
	if !ui.Colour {
		return text
	}
	return "\x1b[" + colour + "m" + text + "\x1b[0m"
}

// Symbol returns symbol, or plain if only ASCII characters are allowed.
func (ui *UI) Symbol(symbol, plain string) string {
	if ui.Symbols {
		return symbol
	}
	return plain
}

// mark returns the symbol for a health status. Its meaning does not depend on the colour.
func (ui *UI) mark(h v1alpha1.Health) string {
	switch h {
	case v1alpha1.Healthy:
		return ui.paint(green, ui.Symbol("✓", "OK  "))
	case v1alpha1.Degraded:
		return ui.paint(yellow, ui.Symbol("⚠", "WARN"))
	case v1alpha1.Unknown:
		return ui.paint(yellow, ui.Symbol("?", "????"))
	}
	return ui.paint(red, ui.Symbol("✗", "FAIL"))
}

func (ui *UI) rule() string { return strings.Repeat(ui.Symbol("━", "-"), 42) }

// rows prints a table with aligned columns.
func rows(out io.Writer, indent string, table [][]string) {
	var widths []int
	for _, row := range table {
		for i, cell := range row {
			if i == len(widths) {
				widths = append(widths, 0)
			}
			widths[i] = max(widths[i], len([]rune(cell)))
		}
	}
	for _, row := range table {
		var b strings.Builder
		for i, cell := range row {
			b.WriteString(cell)
			b.WriteString(strings.Repeat(" ", widths[i]-len([]rune(cell))+2))
		}
		_, _ = fmt.Fprintln(out, indent+plain(strings.TrimRight(b.String(), " ")))
	}
}

// ShowNotes prints what a user should know of the project's files.
func (ui *UI) ShowNotes(notes []project.Note) {
	if ui.Format != Text || len(notes) == 0 {
		return
	}
	ui.Note("Please check:")
	for _, note := range notes {
		note.File, note.Text = logs.Plain(note.File), logs.Plain(note.Text) // file names can have control characters
		switch {
		case note.Line > 0:
			ui.Note("  %s:%d: %s", note.File, note.Line, note.Text)
		case note.File != "":
			ui.Note("  %s: %s", note.File, note.Text)
		default:
			ui.Note("  %s", note.Text)
		}
	}
}

// quiet returns the UI without the results of commands, so that those of the current one stay alone.
func (ui *UI) quiet() *UI {
	silent := *ui
	silent.Out, silent.Quiet, silent.Format = ui.Err, true, Text
	return &silent
}
