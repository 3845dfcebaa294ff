// Package docs checks the documents against the code.
package docs

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const root = "../.."

// numbers returns the numbers of all requirements in the specification and its addendum.
func numbers() []string {
	list := []string{"FR-000", "FR-000a", "FR-037", "FR-039", "FR-050"}
	count := func(prefix string, last int) {
		for n := 1; n <= last; n++ {
			list = append(list, fmt.Sprintf("%s-%03d", prefix, n))
		}
	}
	count("FR", 24)
	count("NFR-SEC", 4)
	count("NFR-OBS", 4)
	count("NFR-PERF", 3)
	count("NFR-ACCESS", 2)
	count("NFR-MAINT", 2)
	count("SC", 12)
	count("TC", 40)
	count("EC", 10)
	count("TA", 5)
	for n := range 20 { // five stories with four scenarios each
		list = append(list, fmt.Sprintf("US-%d.%d", n/4+1, n%4+1))
	}
	return list
}

// row is one row of the table in requirements.md.
type row struct {
	number, answer, state string
	tests                 []string
}

var numbered = regexp.MustCompile(`^(FR|NFR-[A-Z]+|SC|TC|EC|TA|US)-[\d.]{3}a?$`)

func rows(t *testing.T) []row {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(root, "docs/requirements.md"))
	require.NoError(t, err)
	var all []row
	for line := range strings.Lines(string(content)) {
		cells := cellsOf(line)
		if !numbered.MatchString(cells[0]) {
			continue
		}
		require.Len(t, cells, 4, line)
		all = append(all, row{number: cells[0], answer: cells[1], state: cells[3], tests: testsIn(t, cells[2])})
	}
	return all
}

// cellsOf returns the cells of a row of a table.
func cellsOf(line string) []string {
	cells := strings.Split(strings.Trim(strings.TrimSpace(line), "|"), "|")
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	return cells
}

// testsIn returns the names of tests in a cell. A dash stands for none.
func testsIn(t *testing.T, cell string) (names []string) {
	t.Helper()
	if cell == "—" {
		return nil
	}
	for name := range strings.SplitSeq(cell, ",") {
		name = strings.TrimSpace(name)
		require.Regexp(t, "^`Test[^`]+`$", name, cell)
		names = append(names, strings.Trim(name, "`"))
	}
	return names
}

func TestEveryRequirementIsListedOnce(t *testing.T) {
	var listed []string
	for _, r := range rows(t) {
		listed = append(listed, r.number)
	}
	require.ElementsMatch(t, numbers(), listed)
}

func TestRequirementsSayTheirState(t *testing.T) {
	for _, r := range rows(t) {
		require.Contains(t, []string{"done", "partly", "cannot be tested here"}, r.state, r.number)
		require.NotEmpty(t, r.answer, r.number)
		switch r.state {
		case "done":
			require.NotEmpty(t, r.tests, "%s is done, but has no test", r.number)
			require.NotContains(t, r.answer, "Missing: ", r.number)
		case "partly":
			require.Contains(t, r.answer, ". Missing: ", r.number)
		case "cannot be tested here":
			require.Contains(t, r.answer, ". Tried: ", r.number)
		}
	}
}

var declared = regexp.MustCompile(`(?m)^func (Test\w+)\(t \*testing\.T\)`)

// testFiles maps the names of all tests of the repository to the contents of their files.
func testFiles(t *testing.T) map[string][]string {
	t.Helper()
	files := map[string][]string{}
	require.NoError(t, filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			if slices.Contains([]string{".git", ".local", "bin", "dist", "node_modules", "target", ".next"}, d.Name()) {
				return filepath.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(path, "_test.go") {
			return nil
		}
		content, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		for _, match := range declared.FindAllStringSubmatch(string(content), -1) {
			files[match[1]] = append(files[match[1]], string(content))
		}
		return nil
	}))
	return files
}

func TestNamedTestsExist(t *testing.T) {
	files := testFiles(t)
	for _, r := range rows(t) {
		for _, name := range r.tests {
			test, sub, isSub := strings.Cut(name, "/")
			require.Contains(t, files, test, "%s names a test that does not exist", r.number)
			if isSub {
				require.True(t, slices.ContainsFunc(files[test], func(content string) bool {
					return strings.Contains(content, fmt.Sprintf("%q", sub))
				}), "%s: %s has no subtest %q", r.number, test, sub)
			}
		}
	}
}

var mentioned = regexp.MustCompile("`(Test\\w+)`")

// Each claim in security.md names its test.
func TestSecurityNamesExistingTests(t *testing.T) {
	content, err := os.ReadFile(filepath.Join(root, "docs/security.md"))
	require.NoError(t, err)
	files := testFiles(t)
	found := mentioned.FindAllStringSubmatch(string(content), -1)
	require.NotEmpty(t, found)
	for _, match := range found {
		require.Contains(t, files, match[1])
	}
}
