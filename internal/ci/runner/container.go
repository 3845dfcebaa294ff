package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/kballard/go-shellquote"

	"github.com/paws360/pawskind/internal/ci/expression"
	"github.com/paws360/pawskind/internal/local/engine"
	"github.com/paws360/pawskind/internal/problem"
)

// container runs the commands of a leg. It uses the host's network, so services have the same
// addresses as for a leg on the host.
type container struct {
	engine *engine.Engine
	name   string
}

// engineFor returns the container engine. If image is not empty, it pulls the image when it is
// missing.
func (l *leg) engineFor(ctx context.Context, image string) (*engine.Engine, error) {
	e, err := engine.Detect(ctx, l.runner.options.Engine)
	if err != nil {
		return nil, problem.New(problem.EngineMissing, "%s needs a container engine", l.job.Key).Because(err)
	}
	if image == "" {
		return e, nil
	}
	if err := e.Provide(ctx, image); err != nil {
		const message = "%s needs the image %s, which cannot be pulled"
		return nil, problem.New(problem.JobImageMissing, message, l.job.Key, image).Because(err)
	}
	return e, nil
}

// startContainer starts the leg's container if the leg needs one.
func (l *leg) startContainer(ctx context.Context) error {
	image := l.job.Container
	if image == "" && l.runner.options.Runner == "container" {
		image = cmp.Or(l.runner.options.Image, DefaultImage)
	}
	if image == "" {
		return nil
	}
	e, err := l.engineFor(ctx, image)
	if err != nil {
		return err
	}
	m := l.machine
	if m.disk.Root, err = os.OpenRoot(m.folder); err != nil {
		return fmt.Errorf("open the folder of %s: %w", l.job.Key, err)
	}
	name := "pawskind-ci-" + m.name()
	args, err := l.containerArguments(name, image)
	if err != nil {
		return err
	}
	m.container = &container{e, name}
	out, err := e.Output(ctx, args...)
	if err != nil {
		return fmt.Errorf("start the container of %s from %s: %w", l.job.Key, image, err)
	}
	l.journal.line(strings.TrimSpace(string(out)))
	path, err := e.Output(ctx, "exec", name, "sh", "-c", `echo "$PATH"`)
	if err != nil {
		return fmt.Errorf("read the PATH of the container of %s: %w", l.job.Key, err)
	}
	l.variables.enterContainer(strings.TrimSpace(string(path)))
	return nil
}

// containerArguments returns the engine's arguments that start the leg's container. It reaches services by their names.
func (l *leg) containerArguments(name, image string) ([]string, error) {
	args := append(l.machine.runArguments(name), "-d")
	for _, service := range slices.Sorted(maps.Keys(l.services)) {
		address := l.services[service].Host
		if address == "" {
			return nil, fmt.Errorf("the port of the service %s cannot be opened for jobs in containers: "+
				"stop the server that has it on all addresses", service)
		}
		args = append(args, "--add-host", service+":"+address)
	}
	options, err := l.containerOptions()
	return append(append(args, options...), "--entrypoint", "tail", image, "-f", "/dev/null"), err
}

// runArguments returns the engine's arguments that start a container with the leg's folder.
func (m *machine) runArguments(name string) []string {
	return []string{
		"run", "--rm", "--init", "--name", name, "--network", "host", "-v", m.folder + ":" + m.folder, "-w", m.workspace(),
	}
}

// containerOptions returns the options from the job's `container` key, and sets its variables.
func (l *leg) containerOptions() ([]string, error) {
	value, err := l.env.With(map[string]any{"env": expression.Object(l.variables.set)}).Node(l.work.Container)
	spec, is := value.(map[string]any)
	if err != nil || !is {
		return nil, err
	}
	env := expression.Map(spec["env"])
	maps.Copy(env, l.variables.set) // the job's variables have priority
	l.variables.set = env
	var args []string
	for _, volume := range expression.List(spec["volumes"]) {
		args = append(args, "-v", volume)
	}
	text := expression.String(spec["options"])
	options, err := shellquote.Split(text)
	if err != nil {
		return nil, fmt.Errorf("the container's options %q: %w", text, err)
	}
	return append(args, options...), nil
}

// inContainer returns the engine's command that runs the given one in the leg's container. The
// caller must call done after it has ended.
func (m *machine) inContainer(inside command) (outside command, done func(), err error) {
	env := m.clientEnv()
	options, done, err := m.passEnv(inside.env, env)
	if err != nil {
		return command{}, done, err
	}
	args := append([]string{m.container.engine.Kind, "exec", "-w", inside.dir}, options...)
	return command{args: append(append(args, m.container.name), inside.args...), env: env, out: inside.out}, done, nil
}

// clientEnv returns the environment of the engine's command, which runs on the host: the user's,
// and the variable that marks the leg's processes. It leaves out the job's variables: with
// LD_PRELOAD or DOCKER_HOST, a job in a container could run programs on the host.
func (m *machine) clientEnv() map[string]string {
	env := map[string]string{}
	for _, variable := range os.Environ() {
		name, value, _ := strings.Cut(variable, "=")
		env[name] = value
	}
	env[trackingVariable] = m.tracking // pawskind may itself run in a job
	return env
}

// maxEnvFileLine is the longest line in bytes that Docker reads from an env file.
const maxEnvFileLine = 60 << 10

// passEnv returns the engine's options that pass the job's variables to a container. It keeps the
// values off the command line, which every process can read. It writes them to a file, which the
// returned function deletes. Values that the file format does not support are added to the client's
// environment.
func (m *machine) passEnv(env, client map[string]string) (options []string, remove func(), err error) {
	file, err := os.CreateTemp(m.private, "env-") // mode 0600
	if err != nil {
		return nil, func() {}, fmt.Errorf("write the variables for the container: %w", err)
	}
	remove = func() { _ = os.Remove(file.Name()) }
	options = []string{"--env-file", file.Name()}
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(env)) {
		value := env[name]
		switch {
		case !strings.ContainsAny(value, "\r\n") && len(name)+len(value) < maxEnvFileLine:
			text.WriteString(name + "=" + value + "\n")
		case engine.AffectsClient(name):
			const message = "the variable %s is too long, or has several lines, for a job in a container"
			err = errors.Join(err, fmt.Errorf(message, name))
		default:
			client[name] = value
			options = append(options, "-e", name)
		}
	}
	_, writing := file.WriteString(text.String())
	if err = errors.Join(err, writing, file.Close()); err != nil {
		remove()
		return nil, func() {}, err
	}
	return options, remove, nil
}

// remove deletes the container. Files that root in a Docker container wrote into the leg's folder
// are given to this user first, who could not delete them otherwise.
func (c *container) remove(folder string) {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if os.Getuid() != 0 && c.engine.Kind == "docker" {
		owner := fmt.Sprintf("%d:%d", os.Getuid(), os.Getgid())
		_ = c.engine.Run(ctx, "exec", "--user", "0", c.name, "chown", "-R", owner, folder)
	}
	removeContainer(c.engine, c.name)
}

// removeContainer stops and deletes a container. A missing one is not an error.
func removeContainer(e *engine.Engine, name string) {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	_ = e.Remove(ctx, name)
}
