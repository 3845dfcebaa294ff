package runner

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/kballard/go-shellquote"

	"github.com/paws360/pawskind/internal/command/ci/expression"
	"github.com/paws360/pawskind/internal/command/ci/tree"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/problem"
)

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
		return nil, problem.New(problem.JobImageMissing, "%s needs an image", l.job.Key).Because(err)
	}
	return e, nil
}

// startContainer starts the leg's container if the leg needs one. It uses the host's network, so services have the
// same addresses as for a leg on the host.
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
	name := m.containerName()
	args, err := l.containerArguments(name, image)
	if err != nil {
		return err
	}
	m.engine = e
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
	for _, service := range slices.Sorted(maps.Keys(l.variables.services)) {
		address := l.variables.services[service].Host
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
	value, err := l.withEnv().Node(l.work.Container)
	spec, is := value.(map[string]any)
	if err != nil || !is {
		return nil, err
	}
	l.variables.set = merged(expression.Map(spec["env"]), l.variables.set)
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

// throughEngine runs a command in a container. start is the engine's command up to the options for the variables, and
// the command's arguments begin with the container or the image.
//
// The values of the variables stay off the command line, which every process can read. They are in a file, or in the
// client's environment if the format of the file does not support them.
func (m *machine) throughEngine(ctx context.Context, start []string, c command) error {
	client := m.clientEnv()
	var content []byte
	var options []string
	for _, name := range slices.Sorted(maps.Keys(c.env)) {
		switch value := c.env[name]; {
		case !strings.ContainsAny(value, "\r\n") && len(name)+len(value) < maxEnvFileLine:
			content = fmt.Appendf(content, "%s=%s\n", name, value)
		case engine.AffectsClient(name):
			return fmt.Errorf("the variable %s is too long, or has several lines, for a job in a container", name)
		default:
			client[name] = value
			options = append(options, "-e", name)
		}
	}
	file, err := tree.TempFile(m.private, "env-", content)
	if err != nil {
		return fmt.Errorf("write the variables for the container: %w", err)
	}
	defer func() { _ = os.Remove(file) }()
	m.shared = m.contained()
	args := slices.Concat(start, []string{"--env-file", file}, options, c.args)
	return m.onHost(ctx, command{args: args, env: client, out: c.out})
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

const cleanupTimeout = 30 * time.Second

// removeContainer deletes the leg's container. Files that root in a Docker container wrote into the leg's folder
// are given to this user first, who could not delete them otherwise.
func (m *machine) removeContainer() {
	if os.Getuid() != 0 && m.engine.Kind == "docker" {
		ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
		defer cancel()
		owner := fmt.Sprintf("%d:%d", os.Getuid(), os.Getgid())
		_ = m.engine.Run(ctx, "exec", "--user", "0", m.containerName(), "chown", "-R", owner, m.folder)
	}
	removeContainer(m.engine, m.containerName())
}

// removeContainer stops and deletes a container. A missing one is not an error.
func removeContainer(e *engine.Engine, name string) {
	ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
	defer cancel()
	_ = e.Remove(ctx, name)
}
