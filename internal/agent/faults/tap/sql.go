package tap

import (
	"regexp"
	"slices"
	"strings"
)

// statement is what one SQL statement means for a transaction.
type statement struct {
	begins, commits, rollsBack bool
	// writes are such as "INSERT orders".
	writes      []string
	accumulates bool
	// listen and unlisten are channels.
	listen, unlisten string
}

const relation = `((?:"[^"]+"|[\w$]+)(?:\.(?:"[^"]+"|[\w$]+))*)`

var (
	// noise is what can look like SQL, but is none: texts and comments.
	noise = regexp.MustCompile(`(?s)'(?:[^']|'')*(?:'|$)|--[^\n]*|/\*.*?\*/|\$\w*[a-zA-Z_]\$.*?\$\w+\$|\$\$.*?\$\$`)
	write = regexp.MustCompile(`(?is)\b(insert|merge)\s+into\s+` + relation +
		`|\b(update)\s+(?:only\s+)?` + relation + `(?:\s+(?:as\s+)?"?\w+"?)?\s+set\b` +
		`|\b(delete)\s+from\s+(?:only\s+)?` + relation +
		`|^(copy)\s+` + relation + `\s*(?:\([^)]*\))?\s*from\b` +
		`|^(call)\s+` + relation)
	// increment matches n = n + …, also with the name of the table.
	increment = regexp.MustCompile(`"?(\w+)"?\s*=\s*\(?\s*(?:"?\w+"?\.)*"?(\w+)"?\s*(?:[-+]|\|\|)`)
)

// parseSQL reads the statements of a query. It does not see writes inside of functions.
func parseSQL(query string) []statement {
	var list []statement
	for text := range strings.SplitSeq(noise.ReplaceAllString(query, " "), ";") {
		if text = strings.TrimSpace(text); text != "" {
			list = append(list, parseStatement(text))
		}
	}
	return list
}

func parseStatement(text string) (s statement) {
	words := append(strings.Fields(text), "")
	argument := strings.Trim(words[1], `"`)
	switch strings.ToUpper(words[0]) {
	case "BEGIN", "START":
		s.begins = true
	case "COMMIT", "END":
		s.commits = true
	case "ROLLBACK", "ABORT":
		s.rollsBack = !slices.ContainsFunc(words, func(word string) bool { return strings.EqualFold(word, "TO") })
	case "LISTEN":
		s.listen = argument
	case "UNLISTEN":
		s.unlisten = argument
	case "DISCARD":
		s.unlisten = "*"
	case "INSERT", "UPDATE", "DELETE", "MERGE", "COPY", "CALL", "WITH":
		for _, match := range write.FindAllStringSubmatch(text, -1) {
			found := slices.DeleteFunc(match[1:], func(group string) bool { return group == "" })
			table := strings.TrimPrefix(strings.ReplaceAll(found[1], `"`, ""), "public.")
			s.writes = append(s.writes, strings.ToUpper(found[0])+" "+table)
		}
		s.accumulates = len(s.writes) > 0 && slices.ContainsFunc(increment.FindAllStringSubmatch(text, -1),
			func(match []string) bool { return strings.EqualFold(match[1], match[2]) })
	}
	return s
}

// transaction collects the writes until their commit.
type transaction struct {
	writes      []string
	accumulates bool
}

func (t *transaction) add(writes []string, accumulates bool) {
	for _, name := range writes {
		if !slices.Contains(t.writes, name) {
			t.writes = append(t.writes, name)
		}
	}
	t.accumulates = t.accumulates || accumulates
}

func (t *transaction) name() string { return strings.Join(t.writes, ", ") }
