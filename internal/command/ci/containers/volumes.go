package containers

import (
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/problem"
)

var (
	volumeName  = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9_.-]*$`)
	volumeModes = regexp.MustCompile(`^((ro|rw|z|Z|nocopy|cached|delegated|consistent)(,|$))*$`)
)

// volume adds a volume in the form [SOURCE:]TARGET[:MODES]. A name means a volume of this checkout's workflows, so that
// no workflow reaches another volume of the engine.
func (r *request) volume(text string) (err error) {
	source, rest, hasSource := strings.Cut(text, ":")
	target, modes, _ := strings.Cut(rest, ":")
	switch {
	case !hasSource && filepath.IsAbs(text): // the engine creates an empty volume
		r.args = append(r.args, "--volume="+text)
		return nil
	case !filepath.IsAbs(target) || !volumeModes.MatchString(modes):
		return fmt.Errorf("the volume %q is not of the form SOURCE:/TARGET or SOURCE:/TARGET:ro", text)
	case source == "/dev/shm" && target == source:
		r.args = slices.Insert(r.args, 0, sharedMemory)
		return nil
	case volumeName.MatchString(source):
		source = "pawskind-ci-" + r.job.access.Checkout + "-" + source
	case filepath.IsAbs(source), strings.HasPrefix(source, "."):
		source, err = r.folder(source, slices.Contains(strings.Split(modes, ","), "ro"))
	default:
		return fmt.Errorf("the source of the volume %q is neither a name nor a path", text)
	}
	if err == nil {
		r.args = append(r.args, "--volume="+source+":"+rest)
	}
	return err
}

// folder returns the source of a mount without links. A relative one starts in the workspace.
func (r *request) folder(source string, readOnly bool) (string, error) {
	j := r.job
	if !filepath.IsAbs(source) {
		source = filepath.Join(j.Workspace, source)
	}
	real := project.Resolve(filepath.Clean(source))
	below := func(folder string) bool { return folder != real && project.Within(folder, real) }
	switch {
	case !filepath.IsAbs(real) || strings.Contains(real, ":"):
		return "", fmt.Errorf("a container cannot mount %q", real)
	case slices.ContainsFunc(j.mounted, below): // that container could put a link there before the engine mounts it
		return "", fmt.Errorf("a container cannot mount %s: an earlier one can change a folder above it", source)
	case j.Folder != "" && project.Within(project.Resolve(j.Folder), real):
		if !readOnly {
			r.mounted = append(r.mounted, real)
		}
		return real, nil
	}
	if what := r.neverGiven(source, real); what != "" {
		return "", problem.New(problem.NotGiven, "no container of a workflow gets %s: %s", source, what).
			Do("Remove the volume from the workflow, or run that step in a job without a container")
	}
	r.want(consent.MountKind(readOnly), real)
	return real, nil
}

// neverGiven says why no consent gives a path, or returns "".
func (r *request) neverGiven(source, real string) string {
	overlaps := func(path string) bool { return project.Within(path, real) || project.Within(real, path) }
	info, err := os.Stat(real)
	switch {
	case strings.HasSuffix(source, ".sock"), err == nil && info.Mode().Type()&^fs.ModeDir != 0:
		return "it is a socket or a device"
	case project.IsHostFolder(source), project.IsHostFolder(real),
		r.engineRoot != "" && overlaps(project.Resolve(r.engineRoot)):
		return "it belongs to the system"
	case slices.ContainsFunc(r.job.access.Private, overlaps), project.IsPrivate(real),
		project.IsPrivate(filepath.Join(real, "secrets.env")):
		return "it has the data or the passwords of pawskind"
	}
	return ""
}

// mount adds the value of --mount as a volume. Options of a volume's driver are refused: they can name any folder.
func (r *request) mount(text string) error {
	fields := map[string]string{}
	for field := range strings.SplitSeq(text, ",") {
		key, value, _ := strings.Cut(field, "=")
		const known = "type source src target dst destination readonly ro consistency tmpfs-size tmpfs-mode"
		if !slices.Contains(strings.Fields(known), key) || strings.ContainsAny(value, ":\"\r\n") {
			return fmt.Errorf("pawskind does not pass %q of the option --mount to a container", field)
		}
		fields[key] = cmp.Or(value, "true")
	}
	source := cmp.Or(fields["source"], fields["src"])
	target := cmp.Or(fields["target"], fields["dst"], fields["destination"])
	switch {
	case fields["type"] == "tmpfs" && source == "" && strings.Count(text, "type=") == 1:
		r.args = append(r.args, "--mount="+text)
		return nil
	case source == "":
		return r.volume(target)
	case slices.Contains([]string{"true", "1"}, cmp.Or(fields["readonly"], fields["ro"])):
		target += ":ro"
	}
	return r.volume(source + ":" + target)
}
