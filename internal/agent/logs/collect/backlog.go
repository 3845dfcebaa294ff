package collect

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/paws360/pawskind/internal/stack/logs"
)

// maxBacklog limits the bytes of deleted logs that wait for VictoriaLogs. The oldest are dropped first.
const maxBacklog = 512 << 20

// offset returns up to where a file was read, including the batch that is not sent yet.
func (c *Collector) offset(file logFile) int64 {
	if offset, found := c.read[file.key()]; found {
		return offset
	}
	return c.sent[file.key()]
}

// release removes the links to files that are stored and no longer written.
func (c *Collector) release(files []logFile) error {
	for _, file := range files {
		if !file.ended || c.stored[file.key()] < file.size {
			continue
		}
		if err := os.Remove(file.held); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("release a held log: %w", err)
		}
		c.forget(file.key())
	}
	return nil
}

// limit drops the oldest deleted logs if too many bytes wait, and notes it in the log.
func (c *Collector) limit(files []logFile) ([]logFile, error) {
	var waiting int64
	for _, file := range files {
		if file.ended {
			waiting += file.size - c.offset(file)
		}
	}
	slices.SortStableFunc(files, func(a, b logFile) int { return a.changed.Compare(b.changed) })
	var kept []logFile
	for _, file := range files {
		missing := file.size - c.offset(file)
		if waiting <= maxBacklog || !file.ended || missing == 0 {
			kept = append(kept, file)
			continue
		}
		if err := os.Remove(file.held); err != nil {
			return nil, fmt.Errorf("drop a held log: %w", err)
		}
		c.forget(file.key())
		waiting -= missing
		c.notes = append(c.notes, note{file.container, logs.Record{
			Time: file.changed, Level: logs.Warn, Event: "LinesDropped",
			Message: fmt.Sprintf("%d MB of this log were dropped, because VictoriaLogs did not take them", missing>>20),
		}})
	}
	return kept, nil
}
