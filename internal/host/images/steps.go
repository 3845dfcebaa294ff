package images

import (
	"bytes"
	"io"
	"regexp"
	"strconv"
)

// stepLine matches the line with which a builder announces a Dockerfile step: "Step 2/5 :" (classic),
// "[1/2] STEP 2/5:" (Podman) or "#7 [build 2/5]" (BuildKit).
var stepLine = regexp.MustCompile(`(?i)^(?:(?:\[\d+/\d+\] )?step |#\d+ \[(?:[^\s\]]+ )? *)(\d+)/(\d+)(?: ?:|\])`)

// stepCounter copies a build's output to out and reports the Dockerfile steps in it.
type stepCounter struct {
	out   io.Writer
	found func(step, all int)
	line  []byte
}

func (c *stepCounter) Write(p []byte) (int, error) {
	for rest := p; len(rest) > 0; {
		end := bytes.IndexByte(rest, '\n')
		if end < 0 {
			c.line = append(c.line, rest...)
			break
		}
		c.line = append(c.line, rest[:end]...)
		if match := stepLine.FindSubmatch(c.line); match != nil {
			step, _ := strconv.Atoi(string(match[1])) // the pattern takes digits only
			all, _ := strconv.Atoi(string(match[2]))
			c.found(step, max(all, 1))
		}
		c.line, rest = c.line[:0], rest[end+1:]
	}
	return c.out.Write(p)
}
