package detect

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// use is a variable that the code reads without a default.
type use struct {
	name  string
	place place
}

var (
	environmentName = regexp.MustCompile(`^[A-Z][A-Z0-9_]+$`)
	// nodeVariable matches process.env.NAME with what is around it. A condition or a default makes it optional.
	nodeVariable = regexp.MustCompile(`(\bif\s*\(\s*!*|!|&&\s*|\|\|\s*|\?\s*)?process\.env` +
		`(?:\.([A-Z][A-Z0-9_]+)|\[["']([A-Z][A-Z0-9_]+)["']\])(\s*(?:\|\||\?\?|\?|&&|={2,3}|!={1,2}))?`)
	javaVariable = regexp.MustCompile(`System\.getenv\("([A-Z][A-Z0-9_]+)"\)|@Value\("\$\{([A-Z][A-Z0-9_]+)\}"\)`)
	// nodePort matches where a server listens: the fallback of PORT, or a number.
	nodePort = regexp.MustCompile(`process\.env\.PORT\s*(?:\|\||\?\?)\s*["']?(\d{2,5})|` +
		`(?:\.listen\(\s*(?:\{\s*port:\s*)?|\b(?:const|let|var)\s+(?:port|PORT)\s*=\s*)(\d{2,5})\b`)
	nodeServer = regexp.MustCompile(`env\.PORT|\.listen\(|\bserve\(`)
)

// provided are variables that the platform or the framework sets.
var provided = regexp.MustCompile(`^(NODE_.*|PORT|HOST|HOSTNAME|HOME|PATH|PWD|USER|CI|DEBUG|TZ|LANG|ANALYZE|TEST_.*|` +
	`NEXT_(RUNTIME|PHASE|TELEMETRY.*)|VERCEL.*|GITHUB_.*|npm_.*|JAVA_.*|.*_TEST)$`)

// maxSize is the size in bytes from which a source file is taken for generated.
const maxSize = 512 << 10

// scan is what the source code of a module says.
type scan struct {
	uses []use
	port int
	at   place
	// follows is set if the variable PORT overrides the port.
	follows bool
}

// scanNode searches JavaScript and TypeScript files for variables and the port.
func (t *tree) scanNode(folder string, nested []string) scan {
	var s scan
	files := t.below(folder, ".js", ".mjs", ".cjs", ".ts", ".mts", ".jsx", ".tsx")
	files = slices.DeleteFunc(files, func(file string) bool {
		return strings.Contains(file, ".test.") || strings.Contains(file, ".spec.") || strings.HasSuffix(file, ".d.ts") ||
			slices.ContainsFunc(nested, func(n string) bool { return strings.HasPrefix(file, n+"/") })
	})
	slices.SortStableFunc(files, func(a, b string) int { return cmp.Compare(depth(a), depth(b)) })
	for _, file := range files[:min(len(files), maxFiles)] {
		content := t.read(file)
		if len(content) > maxSize {
			continue
		}
		if s.port == 0 && !strings.Contains(file, ".config.") && nodeServer.MatchString(content) {
			if match := nodePort.FindStringSubmatchIndex(content); match != nil {
				s.port, _ = strconv.Atoi(group(content, match, 1) + group(content, match, 2))
				s.at, s.follows = place{file, lineAt(content, match[0])}, match[2] >= 0
			}
		}
		if !strings.Contains(content, "process.env") {
			continue
		}
		for _, match := range nodeVariable.FindAllStringSubmatchIndex(content, -1) {
			if match[2] < 0 && match[8] < 0 {
				s.add(group(content, match, 2)+group(content, match, 3), place{file, lineAt(content, match[0])})
			}
		}
	}
	return s
}

// scanJava searches Java and Kotlin files for variables.
func (t *tree) scanJava(folder string) scan {
	var s scan
	files := t.below(folder, ".java", ".kt")
	for _, file := range files[:min(len(files), maxFiles)] {
		content := t.read(file)
		if !strings.Contains(content, "getenv") && !strings.Contains(content, "@Value") {
			continue
		}
		for _, match := range javaVariable.FindAllStringSubmatchIndex(content, -1) {
			s.add(group(content, match, 1)+group(content, match, 2), place{file, lineAt(content, match[0])})
		}
	}
	return s
}

func (s *scan) add(name string, at place) {
	known := slices.ContainsFunc(s.uses, func(u use) bool { return u.name == name })
	if !known && !provided.MatchString(name) {
		s.uses = append(s.uses, use{name, at})
	}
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
