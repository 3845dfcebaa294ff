package detect

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	environmentName = regexp.MustCompile(`^[A-Z][A-Z0-9_]+$`)
	// nodePort matches where a server listens: the fallback of PORT, or a number.
	nodePort = regexp.MustCompile(`process\.env\.PORT\s*(?:\|\||\?\?)\s*["']?(\d{2,5})|` +
		`(?:\.listen\(\s*(?:\{\s*port:\s*)?|\b(?:const|let|var)\s+(?:port|PORT)\s*=\s*)(\d{2,5})\b`)
	nodeServer = regexp.MustCompile(`env\.PORT|\.listen\(|\bserve\(`)
)

// maxSize is the size in bytes from which a source file is taken for generated.
const maxSize = 512 << 10

// nodeListener returns the port that the sources of a Node.js server name, or 0.
func (t *tree) nodeListener(folder string) (int, place) {
	for _, file := range t.sourceFiles(folder, nodeExtensions...) {
		content := t.read(file)
		if len(content) > maxSize || strings.Contains(file, ".config.") || !nodeServer.MatchString(content) {
			continue
		}
		if match := nodePort.FindStringSubmatchIndex(content); match != nil {
			return number(firstGroup(content, match)), place{file, lineAt(content, match[0])}
		}
	}
	return 0, place{}
}

// group returns a group of a match, or an empty string.
func group(content string, match []int, number int) string {
	if match[2*number] < 0 {
		return ""
	}
	return content[match[2*number]:match[2*number+1]]
}

func lineAt(content string, offset int) int { return strings.Count(content[:offset], "\n") + 1 }

func sortedKeys[V any](values map[string]V) []string { return slices.Sorted(maps.Keys(values)) }

// number returns the number that a text is, or 0.
func number(text string) int {
	n, _ := strconv.Atoi(strings.TrimSpace(text))
	return n
}
