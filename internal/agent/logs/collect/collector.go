package collect

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"strings"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/paws360/pawskind/internal/stack/logs"
)

const (
	interval = time.Second
	// retryAfter is the pause after VictoriaLogs did not take lines.
	retryAfter = 5 * time.Second
	// answerWithin limits a request to VictoriaLogs.
	answerWithin = 30 * time.Second
	// pieceSize is how many bytes of a file are read at once.
	pieceSize = 1 << 20
)

// Collector sends the log lines of a node's containers to VictoriaLogs. It keeps them until they are stored
// there. A line may be sent twice if either of the two is restarted, or if the answer to a request is lost.
type Collector struct {
	// Pods is the folder of the kubelet's logs. Folder is one in the same file system for the collector's own files.
	Pods, Folder string
	// Search is the address of VictoriaLogs.
	Search string
	// Identity returns the service of a pod and its current role.
	Identity func(namespace, pod string) (service, role string)
	Now      func() time.Time

	progress
	// failure is why the last request to VictoriaLogs has failed. The next one is made after retryAt.
	failure error
	retryAt time.Time
	// batch holds encoded records, and read the offsets after them.
	batch []byte
	read  offsets
	// notes are records of the collector itself.
	notes []note
}

// note is a record that the collector adds to a container's log.
type note struct {
	container
	logs.Record
}

// NeedLeaderElection returns false: every node has its own collector.
func (c *Collector) NeedLeaderElection() bool { return false }

// Start collects until the context ends. Files are held beside the sending: VictoriaLogs that does not answer must not
// cost the lines of a pod that is deleted meanwhile.
func (c *Collector) Start(ctx context.Context) error {
	var both sync.WaitGroup
	both.Go(func() { repeat(ctx, func() error { return hold(c.Pods, c.Folder) }) })
	both.Go(func() { repeat(ctx, func() error { return c.round(ctx) }) })
	both.Wait()
	return nil
}

// repeat does the work at each interval until the context ends. It reports the first of several failures in a row.
func repeat(ctx context.Context, work func() error) {
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	failed := false
	for {
		err := work()
		if err != nil && !failed && ctx.Err() == nil {
			log.FromContext(ctx).Info("cannot collect logs; trying again", "error", err.Error())
		}
		failed = err != nil
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
	}
}

// round sends what was written to the held files since the last round.
func (c *Collector) round(ctx context.Context) error {
	if err := c.load(); err != nil {
		return err
	}
	files, err := held(c.Folder)
	if err != nil {
		return err
	}
	if files, err = c.limit(files); err != nil {
		return err
	}
	if c.Now().Before(c.retryAt) {
		return c.failure
	}
	if err := c.confirm(ctx); err != nil {
		return err
	}
	for more := true; more && ctx.Err() == nil; {
		more = false
		for _, file := range files {
			again, err := c.readPiece(ctx, file)
			if err != nil {
				return err
			}
			more = more || again
		}
		if err := c.flush(ctx); err != nil {
			return err
		}
	}
	return c.release(files)
}

// readPiece adds the next messages of a file to the batch. It reports true if the file has more of them.
func (c *Collector) readPiece(ctx context.Context, file logFile) (more bool, err error) {
	offset := c.offset(file)
	if offset >= file.size {
		return false, nil
	}
	piece, err := readAt(file.held, offset)
	if err != nil {
		return false, err
	}
	atEnd := offset+int64(len(piece)) >= file.size
	found, taken := records(piece, file.ended && atEnd, c.Now())
	if taken == 0 {
		return false, nil
	}
	if offset == 0 && len(found) > 0 && c.isFirst(file) {
		c.add(file.container, started(file.container, found[0].Time))
	}
	c.add(file.container, found...)
	c.read[file.key()] = offset + int64(taken)
	if len(c.batch) > pieceSize {
		err = c.flush(ctx)
	}
	return !atEnd, err
}

// isFirst reports whether no other file of the same run of the container is known.
func (c *Collector) isFirst(file logFile) bool {
	run := file.key()[:strings.LastIndex(file.key(), "_")+1]
	for _, known := range []offsets{c.sent, c.read} {
		for key := range known {
			if strings.HasPrefix(key, run) {
				return false
			}
		}
	}
	return true
}

func readAt(path string, offset int64) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, fmt.Errorf("read a held log: %w", err)
	}
	defer func() { _ = file.Close() }()
	piece := make([]byte, pieceSize)
	n, err := file.ReadAt(piece, offset)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, fmt.Errorf("read a held log: %w", err)
	}
	return piece[:n], nil
}

// flush sends the batch.
func (c *Collector) flush(ctx context.Context) error {
	for _, n := range c.notes {
		c.add(n.container, n.Record)
	}
	if len(c.batch) > 0 {
		if err := Send(ctx, c.Search+"/insert/jsonline?"+lineQuery, c.batch); err != nil {
			c.batch, c.read = nil, offsets{}
			return c.failed(err)
		}
	}
	c.batch, c.notes = c.batch[:0], nil
	maps.Copy(c.sent, c.read)
	clear(c.read)
	return nil
}

// failed leaves VictoriaLogs alone for a while, and returns why.
func (c *Collector) failed(err error) error {
	c.failure, c.retryAt = err, c.Now().Add(retryAfter)
	return err
}
