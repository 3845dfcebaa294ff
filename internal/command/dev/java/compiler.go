package java

import (
	"bufio"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/paws360/pawskind/internal/command/dev/jvm"
	"github.com/paws360/pawskind/internal/host/confined"
)

//go:embed Compiler.java
var compilerSource []byte

//go:embed HotSwap.java
var hotSwapSource []byte

// Compiler is a Java compiler that stays warm between saves.
type Compiler struct {
	ctx     context.Context
	module  Module
	command *exec.Cmd
	input   io.WriteCloser
	output  *bufio.Reader
	// port is where the compiler waits for the application.
	port string
	// resources are the files that were copied last.
	resources []string
}

// StartCompiler starts the compiler of a module.
func (m Module) StartCompiler(ctx context.Context, cache string) (*Compiler, error) {
	program := filepath.Join(cache, "Compiler.java")
	if err := confined.WriteFile(program, compilerSource, 0o600); err != nil {
		return nil, err
	}
	command := exec.CommandContext(ctx, filepath.Join(m.home, "bin/java"), "-XX:TieredStopAtLevel=1", program,
		m.Classpath, m.Sources(), m.Classes())
	input, err := command.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := command.StdoutPipe()
	if err != nil {
		return nil, err
	}
	command.Stderr = os.Stderr
	if err := command.Start(); err != nil {
		return nil, fmt.Errorf("start the compiler: %w", err)
	}
	c := &Compiler{ctx: ctx, module: m, command: command, input: input, output: bufio.NewReader(output)}
	port, err := c.output.ReadString('\n')
	if err != nil {
		return nil, errEnded
	}
	c.port = strings.TrimSpace(port)
	return c, nil
}

// Agent returns the option of the application's JVM with which the compiler can replace classes. cache is the folder
// for the agent.
func (c *Compiler) Agent(cache string) (string, error) {
	agent := jvm.Agent{Class: "HotSwap", Source: hotSwapSource, Classpath: c.module.Classpath}
	jar, err := agent.Build(cache, c.module.home)
	return "-javaagent:" + jar + "=" + c.port, err
}

// The application restarts when the trigger changes, and another file with it. They are written when all classes are
// complete.
const (
	trigger = ".pawskind-restart"
	saved   = ".pawskind-saved"
)

var errEnded = errors.New("the compiler has ended")

// Result says how a save reached the application.
type Result struct {
	// Took is the time of the compiler.
	Took time.Duration
	// Replaced means that the running application has the change. Otherwise it restarts.
	Replaced bool
}

// CompileError has the errors of the sources, a line each.
type CompileError struct{ Lines []string }

func (e *CompileError) Error() string { return strings.Join(e.Lines, "\n") }

// Compile compiles changed files and what depends on them, or all if none are named. Then it replaces the classes in
// running application, or copies the resources and makes it restart. A CompileError leaves the application as it is.
func (c *Compiler) Compile(changed ...string) (Result, error) {
	if len(changed) > 0 && !slices.ContainsFunc(changed, func(file string) bool { return !c.module.isStatic(file) }) {
		var err error
		c.resources, err = c.module.copyResources(c.ctx, c.resources)
		return Result{Replaced: true}, err
	}
	if _, err := io.WriteString(c.input, strings.Join(changed, "\t")+"\n"); err != nil {
		return Result{}, fmt.Errorf("%w: %w", errEnded, err)
	}
	var lines []string
	for {
		line, err := c.output.ReadString('\n')
		if err != nil {
			return Result{}, errEnded
		}
		line = strings.TrimSpace(line)
		state, number, _ := strings.Cut(line, " ")
		milliseconds, err := strconv.Atoi(number)
		result := Result{Took: time.Duration(milliseconds) * time.Millisecond, Replaced: state == "replaced"}
		switch {
		case err != nil:
			lines = append(lines, line)
		case state == "failed":
			return result, &CompileError{lines}
		case result.Replaced:
			return result, nil
		default:
			return result, c.restart()
		}
	}
}

// restart copies changed resources and makes the application restart.
func (c *Compiler) restart() (err error) {
	if c.resources, err = c.module.copyResources(c.ctx, c.resources); err != nil {
		return err
	}
	return c.module.Restart()
}

// Restart makes the running application restart.
func (m Module) Restart() error {
	now := []byte(time.Now().String())
	return errors.Join(
		confined.WriteFile(filepath.Join(m.Classes(), saved), now, 0o644),
		confined.WriteFile(filepath.Join(m.Classes(), trigger), now, 0o644),
	)
}

// Close ends the compiler.
func (c *Compiler) Close() error {
	_ = c.input.Close()
	return c.command.Wait()
}
