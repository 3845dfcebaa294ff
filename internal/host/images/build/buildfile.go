package build

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// instruction is one instruction of a Dockerfile.
type instruction struct {
	// keyword is in upper case.
	keyword string
	// flags are the words that begin with --, arguments the other ones.
	flags, arguments []string
	// lines are the lines of the file that it takes, from the first one to the one before end.
	first, end int
}

// flag returns the value of --name=value.
func (i instruction) flag(name string) string {
	for _, flag := range i.flags {
		if value, found := strings.CutPrefix(flag, "--"+name+"="); found {
			return value
		}
	}
	return ""
}

// buildFile is a Dockerfile whose instructions can be changed.
type buildFile struct {
	lines        []string
	instructions []instruction
}

// heredoc matches the beginning of a heredoc, such as <<EOF or <<-"EOF".
var heredoc = regexp.MustCompile(`<<-?["']?([A-Za-z_][A-Za-z0-9_]*)["']?`)

// parseBuildFile reads a Dockerfile. It needs no validation, because the builder does that.
func parseBuildFile(text []byte) buildFile {
	text = bytes.ReplaceAll(bytes.TrimPrefix(text, []byte("\ufeff")), []byte("\r\n"), []byte("\n"))
	d := buildFile{lines: strings.Split(string(text), "\n")}
	for i := 0; i < len(d.lines); {
		first := i
		statement, end := d.statement(i)
		i = end
		words := strings.Fields(statement)
		if len(words) == 0 {
			continue
		}
		one := instruction{keyword: strings.ToUpper(words[0]), first: first, end: end}
		rest := words[1:]
		for len(rest) > 0 && strings.HasPrefix(rest[0], "--") {
			one.flags, rest = append(one.flags, rest[0]), rest[1:]
		}
		one.arguments = unquoted(rest)
		d.instructions = append(d.instructions, one)
	}
	return d
}

// statement joins the lines of an instruction. It returns the number of the line after it.
func (d buildFile) statement(first int) (text string, end int) {
	end = first
	for end < len(d.lines) {
		line := strings.TrimSpace(d.lines[end])
		end++
		if strings.HasPrefix(line, "#") || line == "" && text != "" {
			if text == "" {
				return "", end
			}
			continue // a comment inside of an instruction
		}
		before, continued := strings.CutSuffix(line, `\`)
		text += before + " "
		if !continued {
			break
		}
	}
	return text, d.afterHeredoc(text, end)
}

// afterHeredoc returns the number of the line after the heredoc of an instruction, or next if it has none.
func (d buildFile) afterHeredoc(text string, next int) int {
	keyword, _, _ := strings.Cut(strings.ToUpper(text), " ")
	match := heredoc.FindStringSubmatch(text)
	if match == nil || !slices.Contains([]string{"RUN", "COPY", "ADD"}, keyword) {
		return next
	}
	for i := next; i < len(d.lines); i++ {
		if strings.TrimSpace(d.lines[i]) == match[1] {
			return i + 1
		}
	}
	return next // such as 1<<A in a shell
}

// unquoted returns the words of the JSON form, ["a", "b"], or the words as they are.
func unquoted(words []string) []string {
	var list []string
	if err := json.Unmarshal([]byte(strings.Join(words, " ")), &list); err == nil && len(list) > 0 {
		return list
	}
	return words
}

// source returns the lines of an instruction.
func (d buildFile) source(i instruction) string { return strings.Join(d.lines[i.first:i.end], "\n") }

// rewrite replaces instructions by the text that change returns.
func (d buildFile) rewrite(change func(i instruction, source string) string) buildFile {
	var out []string
	next := 0
	for _, i := range d.instructions {
		out = append(out, d.lines[next:i.first]...)
		out = append(out, change(i, d.source(i)))
		next = i.end
	}
	return parseBuildFile([]byte(strings.Join(append(out, d.lines[next:]...), "\n")))
}

func (d buildFile) text() []byte { return []byte(strings.Join(d.lines, "\n")) }

// syntaxLine matches the parser directive that names the image of a Dockerfile frontend.
var syntaxLine = regexp.MustCompile(`(?i)^#\s*syntax\s*=\s*(\S+)`)

// syntax returns the image of the frontend. The directive is only valid before everything else.
func (d buildFile) syntax() string {
	for _, line := range d.lines {
		if !strings.HasPrefix(line, "#") {
			return ""
		}
		if match := syntaxLine.FindStringSubmatch(line); match != nil {
			return match[1]
		}
	}
	return ""
}

// withoutSyntax removes the directive, for which BuildKit would pull an image.
func (d buildFile) withoutSyntax() buildFile {
	for i, line := range d.lines {
		if syntaxLine.MatchString(line) {
			lines := slices.Clone(d.lines)
			lines[i] = "#"
			return parseBuildFile([]byte(strings.Join(lines, "\n")))
		}
	}
	return d
}

// withInstructions adds an instruction to the stages that begin with one of these words.
func (d buildFile) withInstructions(added map[string]string) buildFile {
	return d.rewrite(func(i instruction, source string) string {
		if i.keyword == "FROM" && len(i.arguments) > 0 && added[i.arguments[0]] != "" {
			return source + "\n" + added[i.arguments[0]]
		}
		return source
	})
}

// withBases replaces images that the Dockerfile builds on, by the word with which it names them.
func (d buildFile) withBases(refs map[string]string) buildFile {
	return d.rewrite(func(i instruction, source string) string {
		if i.keyword == "FROM" && len(i.arguments) > 0 && refs[i.arguments[0]] != "" {
			return strings.Replace(source, i.arguments[0], refs[i.arguments[0]], 1)
		}
		for _, flag := range i.flags {
			if from := copiedFrom(flag); refs[from] != "" {
				source = strings.Replace(source, "from="+from, "from="+refs[from], 1)
			}
		}
		return source
	})
}
