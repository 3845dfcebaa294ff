package runner

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/paws360/pawskind/internal/ci/expression"
	"github.com/paws360/pawskind/internal/ci/tree"
)

// imageStep runs container images: docker://IMAGE, and actions that are an image or a Dockerfile.
type imageStep struct {
	*task
}

// action runs an action that is an image or a Dockerfile.
func (t imageStep) action(ctx context.Context, action *manifest, folder string, inputs map[string]any) error {
	env := &expression.Env{Contexts: map[string]any{"inputs": inputs}} // GitHub allows no others
	var arguments []string
	for _, one := range action.Runs.Args {
		value, err := env.Text(one)
		if err != nil {
			return err
		}
		arguments = append(arguments, value)
	}
	vars, err := t.servers()
	if err != nil {
		return err
	}
	extra, err := env.Texts(&action.Runs.Env)
	if err != nil {
		return err
	}
	vars = maps.Clone(vars)
	maps.Copy(vars, extra)
	maps.Copy(vars, inputsEnv(inputs))
	image, is := strings.CutPrefix(action.Runs.Image, "docker://")
	if !is {
		if image, err = t.build(ctx, folder, action.Runs.Image); err != nil {
			return err
		}
	}
	return t.run(ctx, image, action.Runs.Entrypoint, arguments, vars)
}

// build builds the Dockerfile of an action. The engine's command reads the files on the host,
// so it gets a copy that no container can access.
func (t imageStep) build(ctx context.Context, folder, dockerfile string) (string, error) {
	engine, err := t.engineFor(ctx, "")
	if err != nil {
		return "", err
	}
	t.journal.result.NoCache = "the base image of the action can change"
	own := filepath.Join(t.machine.private, "action-"+t.machine.name())
	defer func() { _ = tree.RemoveAll(own) }()
	if err := t.machine.disk.Copy(folder, tree.Disk{}, own); err != nil {
		return "", fmt.Errorf("copy the action: %w", err)
	}
	image, file := "pawskind-ci-action:"+t.machine.name(), filepath.Join(own, dockerfile)
	build := command{
		args: []string{engine.Kind, "build", "-t", image, "-f", file, filepath.Dir(file)},
		env:  t.machine.clientEnv(), dir: own, out: t.out,
	}
	if status, err := t.machine.onHost(ctx, build); err != nil || status != 0 {
		return "", fmt.Errorf("build the image of the action: exit status %d: %w", status, errors.Join(err, errFailed))
	}
	return image, nil
}

// run runs an image once with the leg's folder mounted. The variables are added to those of the
// step.
func (t imageStep) run(ctx context.Context, image, entrypoint string, args []string, vars map[string]string) error {
	engine, err := t.engineFor(ctx, image)
	if err != nil {
		return err
	}
	maps.Copy(t.vars, vars)
	env, client := t.environment(), t.machine.clientEnv()
	delete(env, "PATH") // the image has its own
	delete(env, "HOME")
	status, err := t.withFiles(t.out, func() (int, error) {
		options, done, err := t.machine.passEnv(env, client)
		if err != nil {
			return 1, err
		}
		defer done()
		if entrypoint != "" {
			options = append(options, "--entrypoint", entrypoint)
		}
		name := "pawskind-ci-" + t.machine.name() + "-" + strconv.Itoa(t.machine.numbers)
		defer removeContainer(engine, name)
		run := append(append([]string{engine.Kind}, t.machine.runArguments(name)...), options...)
		return t.machine.onHost(ctx, command{args: append(append(run, image), args...), env: client, out: t.out})
	})
	if err == nil && status != 0 {
		err = fmt.Errorf("the container ended with %d", status)
	}
	return err
}
