// Package devloop edits copies of the sample apps while pawskind dev runs them, and measures when each edit is served.
package devloop

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
)

// Copy copies the sample apps into a project's folder and makes its pawskind.yaml use them. Generated files stay
// behind.
func Copy(checkout, project string) error {
	generated := []string{"node_modules", "target", ".next", ".test"}
	from, to := filepath.Join(checkout, "test/apps"), filepath.Join(project, "apps")
	err := filepath.WalkDir(from, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		target := filepath.Join(to, strings.TrimPrefix(path, from))
		if entry.IsDir() {
			if slices.Contains(generated, entry.Name()) {
				return filepath.SkipDir
			}
			return os.MkdirAll(target, 0o755)
		}
		content, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(target, content, 0o644)
	})
	if err != nil {
		return err
	}
	return Replace(filepath.Join(project, "pawskind.yaml"), from, to)
}

// Replace saves a file with other texts in it. The texts are pairs: an old one and the new one.
func Replace(file string, texts ...string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	for i := 0; i < len(texts); i += 2 {
		if !bytes.Contains(content, []byte(texts[i])) {
			return fmt.Errorf("%s has no %q", file, texts[i])
		}
	}
	return os.WriteFile(file, []byte(strings.NewReplacer(texts...).Replace(string(content))), 0o644)
}

// Session is a running pawskind dev.
type Session struct {
	Process *exec.Cmd

	mu     sync.Mutex
	output bytes.Buffer
	ended  chan struct{}
}

// Start runs pawskind dev in a project.
func Start(program, project string, args ...string) (*Session, error) {
	s := &Session{Process: exec.Command(program, append([]string{"dev"}, args...)...), ended: make(chan struct{})}
	s.Process.Dir, s.Process.Stdout, s.Process.Stderr = project, s, s
	if err := s.Process.Start(); err != nil {
		return nil, err
	}
	go func() {
		_ = s.Process.Wait()
		close(s.ended)
	}()
	return s, nil
}

// Write adds to the output.
func (s *Session) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.output.Write(p)
}

// Output returns everything that the command has printed.
func (s *Session) Output() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.output.String()
}

// Await waits until the command has printed a text a number of times.
func (s *Session) Await(text string, times int, timeout time.Duration) error {
	return poll(timeout, func() error {
		select {
		case <-s.ended:
			return errEnded
		default:
		}
		if n := strings.Count(s.Output(), text); n < times {
			return fmt.Errorf("%q was printed %d of %d times", text, n, times)
		}
		return nil
	})
}

var errEnded = errors.New("pawskind dev has ended")

// Stop interrupts the command and waits for its end.
func (s *Session) Stop() {
	_ = s.Process.Process.Signal(os.Interrupt)
	<-s.ended
}

func poll(timeout time.Duration, check func() error) error {
	for deadline := time.Now().Add(timeout); ; time.Sleep(10 * time.Millisecond) {
		err := check()
		if err == nil || errors.Is(err, errEnded) || time.Now().After(deadline) {
			return err
		}
	}
}

// Visitor requests a URL all the time and counts failures.
type Visitor struct {
	URL string
	// Pause is the time between two requests; 0 means 20 ms.
	Pause time.Duration

	mu       sync.Mutex
	requests int
	failures []string
	header   http.Header
}

// Run sends requests until the context ends.
func (v *Visitor) Run(ctx context.Context) {
	client := http.Client{Timeout: 30 * time.Second}
	for ctx.Err() == nil {
		response, err := client.Get(v.URL)
		failure := ""
		switch {
		case err != nil:
			failure = err.Error()
		case response.StatusCode != http.StatusOK:
			failure = response.Status
		}
		v.mu.Lock()
		v.requests++
		if failure != "" {
			v.failures = append(v.failures, failure)
		} else {
			v.header = response.Header
		}
		v.mu.Unlock()
		if err == nil {
			_, _ = io.Copy(io.Discard, response.Body)
			_ = response.Body.Close()
		}
		time.Sleep(cmp.Or(v.Pause, 20*time.Millisecond))
	}
}

// Failures returns the number of requests and what went wrong.
func (v *Visitor) Failures() (requests int, failures []string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.requests, slices.Clone(v.failures)
}

// AwaitHeader waits until an answer has a header with this value.
func (v *Visitor) AwaitHeader(name, value string, timeout time.Duration) error {
	return poll(timeout, func() error {
		v.mu.Lock()
		defer v.mu.Unlock()
		if got := v.header.Get(name); got != value {
			return fmt.Errorf("%s: the header %s is %q, not %q", v.URL, name, got, value)
		}
		return nil
	})
}
