// Package collect reads the logs of all containers of a node and sends them to VictoriaLogs.
package collect

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// container names a container and the number of its restarts.
type container struct {
	namespace, pod, uid, name string
	restarts                  int
}

// logFile is a file of a container's log. The collector holds a hard link to it, so that the file stays readable after
// the kubelet has rotated or deleted it.
type logFile struct {
	container
	// held is the path of the hard link.
	held string
	size int64
	// changed is the time of the last write.
	changed time.Time
	// ended is set when only the hard link is left, so that the container no longer writes.
	ended bool
}

// key identifies the file in the offsets.
func (f logFile) key() string { return filepath.Base(f.held) }

// logName matches the files that the kubelet does not compress: 0.log, and after a rotation 0.log.20261219-214500.
var logName = regexp.MustCompile(`^(\d+)\.log(\.\d{8}-\d{6})?$`)

// hold makes hard links to all log files below pods that have none yet.
func hold(pods, folder string) error {
	if err := os.MkdirAll(folder, 0o700); err != nil {
		return fmt.Errorf("create the collector's folder: %w", err)
	}
	paths, err := filepath.Glob(filepath.Join(pods, "*", "*", "*.log*"))
	if err != nil {
		return fmt.Errorf("list the logs: %w", err)
	}
	for _, path := range paths {
		c, ok := describe(pods, path)
		if !ok {
			continue
		}
		info, err := os.Stat(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return fmt.Errorf("find the log of %s: %w", c.pod, err)
		}
		err = os.Link(path, filepath.Join(folder, c.link(inode(info))))
		if err != nil && !errors.Is(err, fs.ErrExist) && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("hold the log of %s: %w", c.pod, err)
		}
	}
	return nil
}

// describe reads a container from the path of its log, NAMESPACE_POD_UID/CONTAINER/RESTARTS.log.
func describe(pods, path string) (container, bool) {
	relative, err := filepath.Rel(pods, path)
	if err != nil {
		return container{}, false
	}
	parts := strings.Split(relative, string(filepath.Separator))
	owner := strings.Split(parts[0], "_")
	file := logName.FindStringSubmatch(parts[len(parts)-1])
	if len(parts) != 3 || len(owner) != 3 || file == nil {
		return container{}, false
	}
	restarts, err := strconv.Atoi(file[1])
	return container{owner[0], owner[1], owner[2], parts[1], restarts}, err == nil
}

// link returns the name of the hard link to a file of the container.
func (c container) link(inode uint64) string {
	return fmt.Sprintf("%s_%s_%s_%s_%d_%d", c.namespace, c.pod, c.uid, c.name, c.restarts, inode)
}

// held returns the files to which folder has hard links.
func held(folder string) ([]logFile, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return nil, fmt.Errorf("list the held logs: %w", err)
	}
	var files []logFile
	for _, entry := range entries {
		parts := strings.Split(entry.Name(), "_")
		info, err := entry.Info()
		if len(parts) != 6 || err != nil {
			continue
		}
		restarts, err := strconv.Atoi(parts[4])
		if err != nil {
			continue
		}
		files = append(files, logFile{
			container: container{parts[0], parts[1], parts[2], parts[3], restarts},
			held:      filepath.Join(folder, entry.Name()),
			size:      info.Size(),
			changed:   info.ModTime(),
			ended:     links(info) == 1,
		})
	}
	return files, nil
}

func inode(info fs.FileInfo) uint64 { return info.Sys().(*syscall.Stat_t).Ino }

func links(info fs.FileInfo) uint64 { return uint64(info.Sys().(*syscall.Stat_t).Nlink) } //nolint:unconvert // arm64
