package containers

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"unicode"

	"github.com/distribution/reference"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
)

// Container is a container of a job, a service or a step.
type Container struct {
	Name string
	// Own are options that pawskind has chosen.
	Own []string
	// Service is set for the container of a service. All others have the host's network and the job's folder.
	Service bool
	// The other fields are as the workflow has them.
	Image, Options, Entrypoint string
	Volumes, Command           []string
}

// processLabel has the ID of the process that has started a container.
const processLabel = "pawskind.ci.process"

// Arguments returns the engine's arguments that start a container, in two parts. Further options go between them.
func (j *Job) Arguments(e *engine.Engine, c Container) (start, rest []string, err error) {
	r := request{job: j, engineRoot: e.Root, service: c.Service}
	if err := errors.Join(CheckImage(c.Image), r.read(c)); err != nil {
		return nil, nil, err
	}
	if err := j.Require(r.wants...); err != nil {
		return nil, nil, err
	}
	j.mounted = append(j.mounted, r.mounted...)
	start = []string{
		"run", "--name", c.Name, "--label", project.CheckoutLabel + "=" + j.access.Checkout,
		"--label", processLabel + "=" + strconv.Itoa(os.Getpid()),
	}
	if !c.Service {
		start = append(start, "--rm", "--init", "--network", "host", "-v", j.Folder+":"+j.Folder, "-w", j.Workspace)
	}
	start = slices.Concat(start, c.Own, r.args)
	if c.Entrypoint != "" {
		start = append(start, "--entrypoint", c.Entrypoint)
	}
	return start, append([]string{"--", c.Image}, c.Command...), nil
}

// later matches an expression whose value only the run knows, and unknown replaces it.
var later = regexp.MustCompile(`(?s)\$\{\{.*?\}\}`)

const unknown = "\x00"

// Wants returns what a container wants of this machine, as far as that is known before the run.
func (a *Access) Wants(job string, c Container) []consent.Want {
	const folder = "/" + unknown
	r := request{job: &Job{access: a, key: job, Folder: folder, Workspace: folder + "/work"}, service: c.Service}
	c.Options, c.Volumes = later.ReplaceAllString(c.Options, unknown), slices.Clone(c.Volumes)
	for i, volume := range c.Volumes {
		c.Volumes[i] = later.ReplaceAllString(volume, unknown)
	}
	_ = r.read(c) // the job reports it
	return slices.DeleteFunc(r.wants, func(w consent.Want) bool { return strings.Contains(w.What, unknown) })
}

// transport matches the prefixes with which Podman reads an image from a file or from another engine.
var transport = regexp.MustCompile(`^(dir|oci|oci-archive|docker-archive|docker-daemon|tarball|sif):`)

// CheckImage returns an error unless a text is the name of an image.
func CheckImage(image string) error {
	if _, err := reference.ParseAnyReference(image); err != nil || transport.MatchString(image) {
		return fmt.Errorf("%q is not the name of an image", image)
	}
	return nil
}

// checkVariable returns an error if the engine would not read a text as the name of one variable. It would fill a line
// without a value, or a pattern, from the user's environment.
func checkVariable(name string) error {
	if name == "" || strings.ContainsAny(name, "=*") || strings.ContainsFunc(name, unicode.IsSpace) {
		return fmt.Errorf("a container cannot have a variable with the name %q", name)
	}
	return nil
}

// maxEnvFileLine is the longest line in bytes that Docker reads from an env file.
const maxEnvFileLine = 60 << 10

// EnvFile returns the content of an env file, and the names of the variables whose values its format does not support.
func EnvFile(env map[string]string) (content []byte, others []string, err error) {
	for _, name := range slices.Sorted(maps.Keys(env)) {
		if err := checkVariable(name); err != nil {
			return nil, nil, err
		}
		if value := env[name]; strings.ContainsAny(value, "\r\n") || len(name)+len(value) >= maxEnvFileLine {
			others = append(others, name)
		} else {
			content = fmt.Appendf(content, "%s=%s\n", name, value)
		}
	}
	return content, others, nil
}

// Sweep removes the containers that killed runs of this checkout have left. It does so once for a run.
func (a *Access) Sweep(ctx context.Context, e *engine.Engine) {
	a.swept.Do(func() {
		if a.Checkout == "" {
			return
		}
		ids, _ := e.Output(ctx, "ps", "--all", "--quiet", "--filter", "label="+processLabel,
			"--filter", "label="+project.CheckoutLabel+"="+a.Checkout) // the next run tries again
		for id := range strings.FieldsSeq(string(ids)) {
			out, _ := e.Output(ctx, "inspect", "--format", `{{index .Config.Labels "`+processLabel+`"}}`, id)
			process, err := strconv.Atoi(strings.TrimSpace(string(out)))
			if err == nil && errors.Is(syscall.Kill(process, 0), syscall.ESRCH) {
				_ = e.Remove(ctx, id)
			}
		}
	})
}
