package serverimage

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"
)

// Examine reads a Request from a file, and writes the Facts of this image to another. It changes the image, so it runs
// in a stage that is thrown away.
func Examine(ctx context.Context, requestFile, factsFile string) error {
	var request Request
	if err := readJSON(requestFile, &request); err != nil {
		return err
	}
	examine := examineRedis
	if request.Postgres {
		examine = examinePostgres
	}
	facts, err := examine(ctx, request)
	if err != nil {
		return err
	}
	content, err := json.Marshal(facts)
	if err != nil {
		return fmt.Errorf("encode the facts of the server: %w", err)
	}
	return os.WriteFile(factsFile, content, 0o644)
}

// findProgram returns the first of the programs in PATH, or else the last file that matches a pattern.
func findProgram(names []string, patterns ...string) (string, error) {
	for _, name := range names {
		if found, err := exec.LookPath(name); err == nil {
			return found, nil
		}
	}
	for _, pattern := range patterns {
		if found, _ := filepath.Glob(pattern); len(found) > 0 {
			return found[len(found)-1], nil
		}
	}
	return "", fmt.Errorf("the image has no program %s", strings.Join(names, " or "))
}

const (
	startTimeout  = 2 * time.Minute
	startInterval = 50 * time.Millisecond
)

// trialVariables let the usual images start without the project's variables.
var trialVariables = []string{"POSTGRES_PASSWORD=trial", "POSTGRES_HOST_AUTH_METHOD=trust", "ALLOW_EMPTY_PASSWORD=yes"}

// errRefused is the answer of a server that will not answer later either.
var errRefused = errors.New("it refuses the login")

// whileRunning starts a command as a user, and calls ask until it succeeds. Then it kills all that the command started.
func whileRunning(ctx context.Context, name string, command []string, ask func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	var log bytes.Buffer
	server := exec.Command(command[0], command[1:]...)
	server.Env = slices.Concat(trialVariables, os.Environ())
	server.Stdout, server.Stderr, server.WaitDelay = &log, &log, time.Second
	server.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Credential: credential(name)}
	if err := server.Start(); err != nil {
		return err
	}
	ended := make(chan struct{})
	go func() { _ = server.Wait(); close(ended) }()
	defer func() { _ = syscall.Kill(-server.Process.Pid, syscall.SIGKILL); <-ended }()
	for {
		err := ask(ctx)
		if err == nil || errors.Is(err, errRefused) {
			return err
		}
		select {
		case <-ended:
			return fmt.Errorf("%s has ended: %s", filepath.Base(command[0]), lastLines(log.String()))
		case <-ctx.Done():
			return fmt.Errorf("no answer within %s: %w", startTimeout, err)
		case <-time.After(startInterval):
		}
	}
}

func lastLines(text string) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	return strings.Join(lines[max(len(lines)-2, 0):], "; ")
}

// credential returns the numbers of an image's user, such as "postgres" or "1001:0". It is nil for root.
func credential(name string) *syscall.Credential {
	name, _, _ = strings.Cut(name, ":")
	group := "0"
	if found, err := user.Lookup(name); err == nil {
		name, group = found.Uid, found.Gid
	}
	uid, _ := strconv.ParseUint(name, 10, 32)
	gid, _ := strconv.ParseUint(group, 10, 32)
	if uid == 0 {
		return nil
	}
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
}

// output returns what a program prints, without the last line end.
func output(ctx context.Context, program string, arguments ...string) (string, error) {
	var problems bytes.Buffer
	command := exec.CommandContext(ctx, program, arguments...)
	command.Stderr = &problems
	out, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("run %s: %w: %s", filepath.Base(program), err, lastLines(problems.String()))
	}
	return strings.TrimSpace(string(out)), nil
}
