package compose

import (
	"context"
	"io"
	"maps"
	"path/filepath"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	interp "github.com/compose-spec/compose-go/v2/interpolation"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/tree"
	"github.com/sirupsen/logrus"

	"github.com/paws360/pawskind/internal/budget"
	"github.com/paws360/pawskind/internal/host/project"
)

// Numbers that stand for a variable without a value. No service is declared with them.
const (
	UnsetReplicas = -1
	UnsetCPU      = "1m"
	UnsetMemory   = "1"
)

// LoadElsewhere loads the Compose files of another machine. values are its variables; those of this machine, from the
// shell or .env, have no effect. A variable without value and default stays as ${NAME}. Files that env_file names are
// not read.
func LoadElsewhere(ctx context.Context, root string, files []string, values map[string]string) (*Project, error) {
	return limited(project.Relative(files[len(files)-1]), func(b *budget.Budget) (*Project, error) {
		return loadElsewhere(ctx, b, root, files, values)
	})
}

func loadElsewhere(
	ctx context.Context, b *budget.Budget, root string, files []string, values map[string]string,
) (*Project, error) {
	root, err := filepath.Abs(root)
	if err != nil {
		return nil, err
	}
	out := logrus.StandardLogger().Out // compose-go writes warnings to the global logger
	logrus.SetOutput(io.Discard)
	defer logrus.SetOutput(out)
	lines, err := readLines(root, files)
	if err != nil {
		return nil, unreadable(files[0], err)
	}
	if _, err := lines.namedFiles(naming{budget: b, env: values, elsewhere: true}); err != nil {
		return nil, unreadable(files[0], err)
	}
	env := maps.Clone(values)
	if env == nil {
		env = map[string]string{}
	}
	for _, v := range lines.unset(env, nil) {
		env[v.name] = "${" + v.name + "}"
	}
	options, err := cli.NewProjectOptions(files, cli.WithWorkingDirectory(filepath.Dir(files[0])),
		func(o *cli.ProjectOptions) error { o.Environment = env; return nil },
		cli.WithName("elsewhere"), cli.WithDefaultProfiles(), cli.WithConsistency(false), cli.WithoutEnvironmentResolution,
		cli.WithoutLabelsResolution, cli.WithLoadOptions(acceptUnset), chargeInterpolation(b),
		gateIncludes(b, filepath.Dir(files[0])))
	if err != nil {
		return nil, unreadable(files[0], err)
	}
	loaded, err := options.LoadProject(ctx)
	if err != nil {
		return nil, unreadable(files[0], err)
	}
	return &Project{Project: loaded, root: root, lines: lines}, nil
}

// acceptUnset lets numbers and switches be variables without a value.
func acceptUnset(o *loader.Options) {
	if o.Interpolate == nil { // the library first only looks for the files
		return
	}
	casts := maps.Clone(o.Interpolate.TypeCastMapping)
	for path, cast := range casts {
		casts[path] = func(value string) (any, error) {
			if !strings.Contains(value, "${") {
				return cast(value)
			}
			if number, err := cast("1"); err == nil {
				return number, nil
			}
			return cast("false")
		}
	}
	text := func(path, instead string) {
		next := casts[tree.NewPath(strings.Split(path, "/")...)]
		casts[tree.NewPath(strings.Split(path, "/")...)] = func(value string) (any, error) {
			if strings.Contains(value, "${") {
				value = instead
			}
			if next != nil {
				return next(value)
			}
			return value, nil
		}
	}
	service := "services/" + tree.PathMatchAll + "/"
	for path, instead := range map[string]string{
		"ports/" + tree.PathMatchList: "1", "expose/" + tree.PathMatchList: "1", "scale": "-1", "deploy/replicas": "-1",
		"cpus": "0.001", "deploy/resources/limits/cpus": "0.001", "deploy/resources/reservations/cpus": "0.001",
		"mem_limit": "1", "mem_reservation": "1", "memswap_limit": "1", "mem_swappiness": "1", "shm_size": "1",
		"deploy/resources/limits/memory": "1", "deploy/resources/reservations/memory": "1",
		"deploy/resources/limits/pids": "1", "stop_grace_period": "1s", "healthcheck/interval": "1s",
		"healthcheck/timeout": "1s", "healthcheck/start_period": "1s", "healthcheck/start_interval": "1s",
		"deploy/restart_policy/delay": "1s", "deploy/restart_policy/window": "1s",
	} {
		text(service+path, instead)
	}
	o.Interpolate = &interp.Options{
		LookupValue: o.Interpolate.LookupValue, Substitute: o.Interpolate.Substitute, TypeCastMapping: casts,
	}
}
