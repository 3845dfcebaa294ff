package traces

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"strings"
	"time"
)

// barWidth is the number of characters that stand for the whole trace.
const barWidth = 24

// Write prints the trace as a waterfall. Without symbols, it uses only ASCII characters.
func (t Trace) Write(out io.Writer, symbols bool) {
	start, end := t.Extent()
	full, failed := "█", "✗"
	if !symbols {
		full, failed = "#", "FAILED"
	}
	_, _ = fmt.Fprintf(out, "trace %s  %s  %s\n", t.ID, start.Local().Format("2006-01-02 15:04:05.000"),
		milliseconds(end.Sub(start)))
	for _, row := range t.Rows() {
		what := row.What
		if row.Times > 1 {
			what += fmt.Sprintf(" (%d times)", row.Times)
		}
		if row.Error != "" {
			what += fmt.Sprintf("  %s %s", failed, row.Error)
		}
		_, _ = fmt.Fprintf(out, "%9s  %-*s %9s  %s%s  %s\n", milliseconds(row.Offset), barWidth,
			bar(row, end.Sub(start), full), milliseconds(row.Duration), strings.Repeat("  ", row.Depth), row.Who, what)
	}
}

// bar draws when a row began and how long it took, in parts of the whole trace.
func bar(row Row, whole time.Duration, full string) string {
	at := func(d time.Duration) int {
		return int(math.Round(barWidth * float64(d) / float64(max(whole, 1))))
	}
	begin := min(at(row.Offset), barWidth-1)
	length := max(at(row.Offset+row.Duration)-begin, 1)
	return strings.Repeat(" ", begin) + strings.Repeat(full, length)
}

func milliseconds(d time.Duration) string {
	if d < 10*time.Millisecond {
		return fmt.Sprintf("%.1f ms", float64(d)/float64(time.Millisecond))
	}
	return fmt.Sprintf("%d ms", d.Milliseconds())
}

// Table returns the rows of a list of traces, by their first spans.
func Table(list []Span) [][]string {
	table := [][]string{{"Time", "Duration", "App", "Request", "ID"}}
	for _, s := range list {
		table = append(table, []string{
			s.Start.Local().Format("15:04:05.000"), milliseconds(s.End().Sub(s.Start)),
			s.Service, s.What(), cmp.Or(s.Request, s.Trace),
		})
	}
	return table
}
