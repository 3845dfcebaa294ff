// Package release tests the release workflow: it publishes to a local registry, and the published program starts a
// stack in an empty folder. Run it with make test-release.
package release

import (
	"bufio"
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/cli"
	"github.com/paws360/pawskind/test/leftover"
	"github.com/paws360/pawskind/test/slice"
)

const cluster = "pawskind-test-release"

func TestReleaseWorkflow_PublishesAWorkingStack(t *testing.T) {
	slice.Of(t, "release")
	leftover.Claim("docker", cluster)
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	registry := serveRegistry(t, root)
	run(t, root, "bin/pawskind", "ci", "release", "--event", "workflow_dispatch", "--no-cache",
		"--input", "registry="+registry, "--input", `architectures=["amd64"]`)
	published := t.TempDir()
	run(t, published, filepath.Join(root, "bin/pawskind"), "--config", filepath.Join(root, "pawskind.yaml"),
		"ci", "artifacts", "get")

	t.Run("the chart names the published images by digest", func(t *testing.T) {
		manifests := run(t, root, "go", "tool", "-modfile=hack/release/go.mod", "helm", "template", "pawskind",
			"oci://"+registry+"/charts/pawskind", "--version", "0.0.0", "--plain-http")
		for _, name := range []string{"manager", "etcd", "patroni-17", "redis"} {
			require.Regexp(t, regexp.QuoteMeta(registry+"/"+name)+"@sha256:[0-9a-f]{64}", manifests)
		}
		require.NotContains(t, manifests, "pawskind.invalid")
	})
	t.Run("the program pulls the images and starts a stack", func(t *testing.T) {
		home := only(t, published, "artifacts-*/release")
		run(t, home, "tar", "-xzf", only(t, home, "pawskind_*_linux_amd64.tar.gz"))
		removed := removeImages(t, home)
		project := t.TempDir()
		program := filepath.Join(home, "pawskind")
		t.Cleanup(func() { run(t, project, program, "down", "--name", cluster) })
		run(t, project, program, "up", "--name", cluster, "--set", "ports=auto")
		run(t, project, program, "health", "--name", cluster)
		for name, ref := range removed {
			run(t, project, program, "images", "build", name) // the stack has needed only some of them
			known := run(t, project, "docker", "image", "inspect", "--format", "{{.RepoDigests}}", ref)
			require.Contains(t, known, registry, "%s was pulled", ref)
		}
	})
}

// serveRegistry starts an image registry on a free port and returns its address.
func serveRegistry(t *testing.T, root string) string {
	t.Helper()
	crane := strings.TrimSpace(run(t, root, "go", "tool", "-modfile=hack/release/go.mod", "-n", "crane"))
	server := exec.Command(crane, "registry", "serve", "--address", "localhost:0", "--disk", t.TempDir())
	server.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	log, err := server.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, server.Start())
	t.Cleanup(func() {
		_ = server.Process.Kill()
		_ = server.Wait()
	})
	lines := bufio.NewScanner(log)
	for lines.Scan() {
		if _, port, found := strings.Cut(lines.Text(), "serving on port "); found {
			go func() {
				for lines.Scan() { // the server must not wait for a reader
				}
			}()
			return "localhost:" + port
		}
	}
	t.Fatal("the registry did not start")
	return ""
}

// removeImages removes the published images from the engine, so that they come from the registry, and returns their
// references by name.
func removeImages(t *testing.T, folder string) map[string]string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(folder, "images-amd64.json"))
	require.NoError(t, err)
	var list cli.ImagesResult
	require.NoError(t, json.Unmarshal(content, &list))
	require.NotEmpty(t, list.Images)
	refs := map[string]string{}
	for _, image := range list.Images {
		run(t, folder, "docker", "rmi", "--force", image.Ref)
		refs[image.Name] = image.Ref
	}
	return refs
}

func only(t *testing.T, folder, pattern string) string {
	t.Helper()
	found, err := filepath.Glob(filepath.Join(folder, pattern))
	require.NoError(t, err)
	require.Len(t, found, 1, pattern)
	return found[0]
}

// run runs a program and returns its output.
func run(t *testing.T, folder, program string, args ...string) string {
	t.Helper()
	command := exec.Command(program, args...)
	command.Dir = folder
	var out, both bytes.Buffer
	command.Stdout = &out
	command.Stderr = &both
	err := command.Run()
	require.NoError(t, err, "%s %s\n%s%s", program, strings.Join(args, " "), both.String(), out.String())
	return out.String()
}
