package slice

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// File is the path of the ledger in the checkout.
const File = "test/ledger.tsv"

const (
	header = "number\tname\tminutes\tcommit\tdate\ttarget\targuments\tallowed skips\n"
	empty  = "-"
)

// Row describes one slice. Row 0 is make test.
type Row struct {
	Number int
	// Name is what the tests of the slice pass to Of. Rows with the same name run the same tests on another engine.
	Name string
	// Minutes, Commit and Date are those of the last pass.
	Minutes      int
	Commit, Date string
	// Target is the make target that prepares the machine, and Arguments are those of go test.
	Target, Arguments string
	// Skips has the reasons for which a test may skip, separated by "; ".
	Skips string
}

func (r Row) String() string { return fmt.Sprintf("slice %d (%s)", r.Number, r.Name) }

// Allows reports whether a test may skip with this message.
func (r Row) Allows(message string) bool {
	given := func(reason string) bool { return strings.Contains(message, reason) }
	return r.Skips != "" && slices.ContainsFunc(strings.Split(r.Skips, "; "), given)
}

// Packages returns the arguments that are no flags.
func (r Row) Packages() []string {
	return slices.DeleteFunc(strings.Fields(r.Arguments), func(word string) bool { return word[0] == '-' })
}

// reaches reports whether the arguments select a top-level test of a package.
func (r Row) reaches(pkg, test string) bool {
	arguments := strings.Fields(r.Arguments)
	for _, argument := range arguments {
		if pattern, found := strings.CutPrefix(argument, "-run="); found && !regexp.MustCompile(pattern).MatchString(test) {
			return false
		}
	}
	return slices.Contains(arguments, pkg) || slices.Contains(arguments, "./...")
}

// Ledger has the rows by their numbers.
type Ledger []Row

// Parse reads a ledger.
func Parse(text string) (Ledger, error) {
	text, found := strings.CutPrefix(text, header)
	if !found {
		return nil, fmt.Errorf("%s:1: expected the header %q", File, header)
	}
	var ledger Ledger
	for line := range strings.Lines(text) {
		row, err := parseRow(line, len(ledger))
		if err != nil {
			return nil, fmt.Errorf("%s:%d: %w", File, len(ledger)+2, err)
		}
		ledger = append(ledger, row)
	}
	return ledger, nil
}

func parseRow(line string, number int) (Row, error) {
	cells := strings.Split(strings.TrimSpace(line), "\t")
	if want := strings.Count(header, "\t") + 1; len(cells) != want || cells[0] != strconv.Itoa(number) {
		return Row{}, fmt.Errorf("expected %d columns, starting with the number %d", want, number)
	}
	for i := range cells {
		if cells[i] == empty {
			cells[i] = ""
		}
	}
	minutes, err := strconv.Atoi(cells[2])
	return Row{number, cells[1], minutes, cells[3], cells[4], cells[5], cells[6], cells[7]}, err
}

// Render returns the text of the ledger's file.
func (l Ledger) Render() string {
	text := header
	for _, r := range l {
		cells := []string{
			strconv.Itoa(r.Number), r.Name, strconv.Itoa(r.Minutes), r.Commit, r.Date, r.Target, r.Arguments, r.Skips,
		}
		for i := range cells {
			if cells[i] == "" {
				cells[i] = empty
			}
		}
		text += strings.Join(cells, "\t") + "\n"
	}
	return text
}

// Select returns the rows with these numbers, which spaces separate, or the rows of a make target.
func (l Ledger) Select(choice string) (rows []Row) {
	for _, r := range l {
		if slices.Contains(strings.Fields(choice), strconv.Itoa(r.Number)) || choice == r.Target {
			rows = append(rows, r)
		}
	}
	return rows
}

// Read reads the ledger of the checkout.
func Read() (Ledger, error) {
	root, _, err := Locate()
	if err != nil {
		return nil, err
	}
	content, err := os.ReadFile(filepath.Join(root, File))
	if err != nil {
		return nil, err
	}
	return Parse(string(content))
}

// Locate returns the checkout that contains the working folder, and that folder as an argument of go test.
func Locate() (root, pkg string, err error) {
	folder, err := os.Getwd()
	if err != nil {
		return "", "", err
	}
	for root = folder; root != filepath.Dir(root); root = filepath.Dir(root) {
		if _, err := os.Stat(filepath.Join(root, File)); err == nil {
			return root, "." + strings.TrimPrefix(folder, root), nil
		}
	}
	return "", "", errors.New("find " + File + ": the working folder is not in the checkout")
}
