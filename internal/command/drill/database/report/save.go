package report

import (
	"encoding/json"
	"errors"
	"io"
	"path/filepath"
	"slices"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/mask"
	"github.com/paws360/pawskind/internal/problem"
	"github.com/paws360/pawskind/internal/stack/drill"
)

// Save writes the result of a drill into a folder as HTML, JSON and CSV, and returns the files.
func Save(folder string, masked mask.Masked[drill.Result]) ([]string, error) {
	r := masked.Value()
	if err := confined.MkdirAll(folder, 0o755); err != nil {
		return nil, problem.New(problem.FileFailed, "cannot create %s", folder).Because(err)
	}
	base := filepath.Join(folder, r.Scenario+"-"+r.Began.UTC().Format("20060102-150405"))
	var files []string
	for ending, write := range map[string]func(io.Writer, drill.Result) error{
		".html": writePage, ".csv": drill.WriteCSV, ".json": writeJSON,
	} {
		file, err := confined.Create(base + ending)
		if err == nil {
			err = errors.Join(write(file, r), file.Close())
		}
		if err != nil {
			return nil, problem.New(problem.FileFailed, "cannot write %s", base+ending).Because(err)
		}
		files = append(files, base+ending)
	}
	slices.Sort(files)
	return files, nil
}

func writeJSON(out io.Writer, r drill.Result) error {
	e := json.NewEncoder(out)
	e.SetIndent("", "  ")
	return e.Encode(r)
}
