package dockerfile

import (
	"regexp"
	"strings"
)

// Instruction is an instruction with the line where it begins.
type Instruction struct {
	Name, Text string
	Line       int
}

var heredoc = regexp.MustCompile(`<<-?["']?([A-Za-z_][A-Za-z0-9_]*)["']?`)

// Instructions joins continued lines, and leaves out comments and the content of here-documents.
func Instructions(content string) []Instruction {
	var list []Instruction
	var text []string
	begin, end := 0, ""
	for i, line := range strings.Split(content, "\n") {
		trimmed := strings.TrimSpace(line)
		if end != "" {
			if trimmed == end {
				end = ""
			}
			continue
		}
		if trimmed == "" || strings.HasPrefix(trimmed, "#") {
			continue
		}
		if len(text) == 0 {
			begin = i + 1
		}
		continued := strings.HasSuffix(trimmed, `\`)
		text = append(text, strings.TrimSpace(strings.TrimSuffix(trimmed, `\`)))
		if continued {
			continue
		}
		in := Instruction{Text: strings.Join(text, " "), Line: begin}
		text = nil
		in.Name, in.Text, _ = strings.Cut(in.Text, " ")
		in.Name, in.Text = strings.ToUpper(in.Name), strings.TrimSpace(in.Text)
		if match := heredoc.FindStringSubmatch(in.Text); match != nil && in.Name != "CMD" {
			end = match[1]
		}
		list = append(list, in)
	}
	return list
}
