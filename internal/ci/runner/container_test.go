package runner

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"gopkg.in/yaml.v3"

	"github.com/paws360/pawskind/internal/ci/expression"
	"github.com/paws360/pawskind/internal/ci/schedule"
	"github.com/paws360/pawskind/internal/ci/workflow"
	"github.com/paws360/pawskind/internal/local/engine"
)

// A job in a container reaches the service db at db:3306, whatever the service publishes.
func TestContainerArguments(t *testing.T) {
	var node yaml.Node
	const spec = `{image: a, env: {A: 1, B: 2}, volumes: ["data:/data"], options: --cpus 1}`
	require.NoError(t, yaml.Unmarshal([]byte(spec), &node))
	l := &leg{
		work: &workflow.Leg{Container: node.Content[0]}, env: &expression.Env{}, machine: &machine{folder: "/job"},
		variables: &variables{set: map[string]string{"B": "3"}},
		services:  map[string]schedule.ServiceAddress{"db": {Host: "127.70.0.1"}},
	}
	args, err := l.containerArguments("n", "alpine:3.20")
	require.NoError(t, err)
	require.Equal(t, []string{
		"run", "--rm", "--init", "--name", "n", "--network", "host", "-v", "/job:/job", "-w", "/job/work", "-d",
		"--add-host", "db:127.70.0.1", "-v", "data:/data", "--cpus", "1",
		"--entrypoint", "tail", "alpine:3.20", "-f", "/dev/null",
	}, args)
	require.Equal(t, map[string]string{"A": "1", "B": "3"}, l.variables.set, "the job's variables have priority")
}

func TestShellOf(t *testing.T) {
	for name, c := range map[string]struct {
		shell     string
		contained bool
		want      []string
	}{
		"default on a machine":   {"", false, []string{"bash", "-e", "s.sh"}},
		"default in a container": {"", true, []string{"sh", "-e", "s.sh"}},
		"bash":                   {"bash", true, []string{"bash", "--noprofile", "--norc", "-e", "-o", "pipefail", "s.sh"}},
		"a template":             {"perl {0}", false, []string{"perl", "s.sh"}},
	} {
		t.Run(name, func(t *testing.T) {
			args, _, err := shellOf(c.shell, "s", c.contained, "/usr/bin:/bin")
			require.NoError(t, err)
			require.Equal(t, c.want, args)
		})
	}
	_, _, err := shellOf("fish", "s", false, "/usr/bin:/bin")
	require.ErrorContains(t, err, `the shell "fish" is neither known nor a template`)
}

// LD_PRELOAD in GITHUB_ENV once ran a program of the container on the host.
func TestInContainer_KeepsTheJobsVariablesFromTheClient(t *testing.T) {
	m := &machine{
		private: t.TempDir(), tracking: "pawskind_x", container: &container{&engine.Engine{Kind: "docker"}, "job"},
	}
	inside := command{args: []string{"sh"}, dir: "/work", env: map[string]string{
		"LD_PRELOAD": "/work/evil.so", "DOCKER_HOST": "tcp://evil.test", "PATH": "/image/bin", "KEY": "one\ntwo",
	}}
	outside, done, err := m.inContainer(inside)
	require.NoError(t, err)
	require.NotContains(t, outside.env, "LD_PRELOAD")
	require.Equal(t, os.Getenv("DOCKER_HOST"), outside.env["DOCKER_HOST"])
	require.Equal(t, os.Getenv("PATH"), outside.env["PATH"])
	require.Equal(t, "one\ntwo", outside.env["KEY"], "a file cannot hold it")
	require.Equal(t, "pawskind_x", outside.env[trackingVariable])
	require.Equal(
		t, []string{"docker", "exec", "-w", "/work", "--env-file", outside.args[5], "-e", "KEY", "job", "sh"}, outside.args,
	)
	content, err := os.ReadFile(outside.args[5])
	require.NoError(t, err)
	require.Equal(t, "DOCKER_HOST=tcp://evil.test\nLD_PRELOAD=/work/evil.so\nPATH=/image/bin\n", string(content))
	done()
	require.NoFileExists(t, outside.args[5])

	inside.env["LD_PRELOAD"] = "a\nb"
	_, _, err = m.inContainer(inside)
	require.ErrorContains(t, err, "LD_PRELOAD")
}
