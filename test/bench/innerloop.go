package main

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/paws360/pawskind/internal/command/dev/jvm"
	"github.com/paws360/pawskind/test/devloop"
)

// Ports of the sample apps in the bench's project.
const (
	frontendPort = 23000
	backendPort  = 28080
)

// loops are the kinds of edits, with what Tilt publishes for its own examples, in seconds.
var loops = []struct {
	name string
	tilt string
}{
	{"edit of a React component until the browser shows it", "1.1 to 1.8 (Node.js)"},
	{"edit of a server component until the browser shows it", "1.1 to 1.8 (Node.js)"},
	{"edit of a Java method until it is served", "4.8"},
	{"edit of a Java field until it is served", "4.8"},
}

// innerLoop measures what a developer waits for many times a day.
func (b *bench) innerLoop(edits int) error {
	if err := b.hotReload(edits, b.cycle); err != nil {
		return err
	}
	return b.dailyCommands()
}

// hotReload measures how long saved files take until they are served. Then it calls the
// functions, while the client keeps sending requests.
func (b *bench) hotReload(edits int, then ...func(*devloop.Editor) error) error {
	if err := devloop.Copy(b.checkout, b.home); err != nil {
		return err
	}
	if err := b.pawskind("up"); err != nil {
		return err
	}
	session, err := devloop.Start(filepath.Join(b.checkout, "bin/pawskind"), b.home)
	if err != nil {
		return err
	}
	defer session.Stop()
	if err := session.Await("Running on this machine", 2, 5*time.Minute); err != nil {
		return fmt.Errorf("%w\n%s", err, session.Output())
	}
	visitor := &devloop.Visitor{URL: fmt.Sprintf("http://127.0.0.1:%d/api/courses", backendPort)}
	visiting, stop := context.WithCancel(b.ctx)
	defer stop()
	go visitor.Run(visiting)
	editor := &devloop.Editor{Project: b.home, Page: fmt.Sprintf("http://localhost:%d/", frontendPort), Visitor: visitor}
	browser, closeBrowser, err := editor.Browser(b.ctx)
	if err != nil {
		return err
	}
	defer closeBrowser()
	for i := range edits + 1 {
		for kind, edit := range []func() (time.Duration, error){
			func() (time.Duration, error) { return editor.ClientComponent(browser) },
			func() (time.Duration, error) { return editor.ServerComponent(browser) },
			editor.JavaMethod,
			editor.JavaField,
		} {
			took, err := edit()
			if err != nil {
				return fmt.Errorf("%s: %w\n%s", loops[kind].name, err, session.Output())
			}
			if i > 0 { // the first one of each kind also compiles what it needs
				b.results.add(loops[kind].name, "s", took.Seconds())
			}
		}
	}
	requests, failures := visitor.Failures()
	fmt.Printf("%d of %d requests failed meanwhile\n", len(failures), requests)
	b.printPercentiles()
	for _, measure := range then {
		if err := measure(editor); err != nil {
			return err
		}
	}
	return nil
}

// cycle measures a change of the backend until it is served and all tests of the backend have passed. Without a local
// environment, both come with the pipeline, which 'make bench ONLY=pipeline' measures.
func (b *bench) cycle(editor *devloop.Editor) error {
	for i := range 4 {
		took, err := editor.JavaMethod()
		if err != nil {
			return err
		}
		tests, err := b.shell(filepath.Join(b.home, "apps/backend"),
			"env", "JAVA_HOME="+jvm.Home(), "mvn", "-B", "-q", "test")
		if err != nil {
			return fmt.Errorf("run the tests of the backend: %w", err)
		}
		if i > 0 { // the first run compiles everything
			b.results.add("change of a Java class, served and tested", "s", (took + tests).Seconds())
		}
	}
	return nil
}

// printPercentiles prints what local-measure-hot-reload is for.
func (b *bench) printPercentiles() {
	fmt.Printf("\n%-55s %6s %6s %6s   %s\n", "seconds", "p50", "p95", "p99", "Tilt, published")
	for _, loop := range loops {
		i := slices.IndexFunc(b.results.Figures, func(f figure) bool { return f.Name == loop.name })
		values := slices.Sorted(slices.Values(b.results.Figures[i].Values))
		at := func(share float64) float64 { return values[min(len(values)-1, int(share*float64(len(values))))] }
		fmt.Printf("%-55s %6.2f %6.2f %6.2f   %s\n", loop.name, at(0.5), at(0.95), at(0.99), loop.tilt)
	}
	fmt.Println()
}

// dailyCommands measures a rebuild, a migration, and a database for a test.
func (b *bench) dailyCommands() error {
	editor := devloop.Editor{Project: b.home}
	if err := editor.AddMigration(); err != nil {
		return err
	}
	for _, c := range []struct {
		name string
		args []string
	}{
		{"pawskind db migrate, on all members", []string{"migrate"}},
		{"pawskind db run, with a new template", []string{"db", "run", "--", "true"}},
		{"pawskind db run", []string{"db", "run", "--", "true"}},
	} {
		_, took, err := b.timed(c.args...)
		if err != nil {
			return err
		}
		b.results.add(c.name, "s", took.Seconds())
	}
	for range 3 {
		if err := editor.SaveJavaClass(); err != nil {
			return err
		}
		_, took, err := b.timed("rebuild", "backend")
		if err != nil {
			return err
		}
		b.results.add("pawskind rebuild backend", "s", took.Seconds())
	}
	return nil
}
