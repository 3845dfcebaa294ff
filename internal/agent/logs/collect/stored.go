package collect

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// storedAfter is how long VictoriaLogs has to live on, until the lines that it has taken count as stored. It answers
// while they are only in its memory. It begins to write them within a second plus twice its -inmemoryDataFlushInterval,
// which is 5 seconds by default.
const storedAfter = 20 * time.Second

// offsets say for each held file up to where its lines have come.
type offsets map[string]int64

// progress follows the lines from VictoriaLogs' answer to its disk. Only stored is saved.
type progress struct {
	// sent lines were taken. Of them, those up to storing will be stored at the time due.
	sent, storing, stored offsets
	due                   time.Time
	// process names the process of VictoriaLogs that has taken the lines which are not stored.
	process string
}

// see notes which process of VictoriaLogs runs. Another one than before does not have the lines that were not stored.
func (p *progress) see(process string, now time.Time) {
	switch {
	case process != p.process:
		p.process, p.sent = process, maps.Clone(p.stored)
	case now.Before(p.due):
		return
	default:
		p.stored = p.storing
	}
	p.storing, p.due = maps.Clone(p.sent), now.Add(storedAfter)
}

// forget removes a file. A later one may get the same key.
func (p *progress) forget(key string) {
	delete(p.sent, key)
	delete(p.storing, key)
	delete(p.stored, key)
}

// confirm finds out which lines are stored, and which have to be sent again.
func (c *Collector) confirm(ctx context.Context) error {
	now := c.Now()
	if c.failure == nil && now.Before(c.due) {
		return nil
	}
	process, err := searchProcess(ctx, c.Search)
	if err != nil {
		return c.failed(fmt.Errorf("ask VictoriaLogs since when it runs: %w", err))
	}
	c.failure = nil
	c.see(process, now)
	return c.save()
}

// searchProcess returns the time at which VictoriaLogs has started.
func searchProcess(ctx context.Context, search string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, search+"/metrics", http.NoBody)
	if err != nil {
		return "", err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	lines := bufio.NewScanner(response.Body)
	for lines.Scan() {
		if started, found := strings.CutPrefix(lines.Text(), "vm_app_start_timestamp "); found {
			return started, nil
		}
	}
	return "", errors.Join(fmt.Errorf("its answer (%s) does not say it", response.Status), lines.Err())
}

func (c *Collector) offsetsFile() string { return filepath.Join(c.Folder, "offsets.json") }

// load reads the offsets of an earlier run.
func (c *Collector) load() error {
	if c.stored != nil {
		return nil
	}
	if err := os.MkdirAll(c.Folder, 0o700); err != nil {
		return fmt.Errorf("create the collector's folder: %w", err)
	}
	content, err := os.ReadFile(c.offsetsFile())
	if json.Unmarshal(content, &c.stored) != nil || c.stored == nil {
		c.stored = offsets{} // a broken file costs duplicates, not lines
	}
	c.sent, c.read = maps.Clone(c.stored), offsets{}
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// save writes the offsets of what is stored. The file is replaced as a whole.
func (c *Collector) save() error {
	content, err := json.Marshal(c.stored)
	if err != nil {
		return err
	}
	if err := os.WriteFile(c.offsetsFile()+".new", content, 0o600); err != nil {
		return fmt.Errorf("save the offsets: %w", err)
	}
	return os.Rename(c.offsetsFile()+".new", c.offsetsFile())
}
