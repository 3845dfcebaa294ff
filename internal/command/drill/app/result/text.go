package result

import (
	"fmt"
	"io"
	"strings"

	"github.com/paws360/pawskind/internal/mask"
)

// WriteNotTested writes what a drill proves nothing about.
func WriteNotTested(out io.Writer, list []string) {
	if len(list) == 0 {
		return
	}
	fmt.Fprintln(out, "Not tested:")
	for _, text := range list {
		fmt.Fprintln(out, "  -", text)
	}
	fmt.Fprintln(out)
}

// WriteText writes the result for a terminal. symbol chooses between a sign and a word.
func WriteText(out io.Writer, masked mask.Masked[*Result], symbol func(sign, word string) string) {
	r := masked.Value()
	write := func(sign string, list []Finding) {
		for _, f := range list {
			fmt.Fprintln(out, sign, f.Summary)
			for _, line := range f.Details() {
				fmt.Fprintf(out, "    %-6s %s\n", line[0], strings.ReplaceAll(line[1], "\n", "\n           "))
			}
		}
	}
	WriteNotTested(out, r.NotTested)
	for _, app := range r.Apps {
		switch app.Verdict {
		case Passed:
			fmt.Fprintln(out, symbol("✓", "OK"), app.Summary())
		case Void:
			fmt.Fprintln(out, symbol("?", "VOID"), app.Summary())
		case Failed:
			write(symbol("✗", "FAILED"), app.Findings)
		}
		write(symbol("⚠", "NOTE"), app.Notes)
	}
}
