package e2e

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// addReporters adds services to a Compose project that report what they see: user, variables, arguments, files, names
// and ports. The returned function requires that this is what they see in containers that Docker Compose starts.
// test/projects/report has the services, and plainReports the settings that Docker Compose gives them.
func addReporters(t *testing.T, composeFile string) (compare func()) {
	t.Helper()
	if engineName != "docker" {
		return func() { t.Log("what services see is compared with Docker only") }
	}
	folder := filepath.Join(filepath.Dir(composeFile), "report")
	require.NoError(t, os.CopyFS(folder, os.DirFS(filepath.Join(checkout, "test/projects/report"))))
	build := command(t, checkout, []string{"CGO_ENABLED=0"}, "go", "build", "-o", filepath.Join(folder, "report"),
		"./test/projects/report")
	require.Zero(t, build.code, build.all())
	require.NoError(t, os.Chmod(filepath.Join(folder, "reports"), 0o777))
	text, err := os.ReadFile(composeFile)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(composeFile, append(text, "include: [report/compose.yaml]\n"...), 0o644))
	expected := plainReports(t, folder)
	return func() { require.Equal(t, expected, readReports(t, folder)) }
}

// plainReports runs the services as containers, and returns and removes their reports.
func plainReports(t *testing.T, folder string) map[string]any {
	t.Helper()
	const prefix = "pawskind-e2e-plain"
	engine := func(args ...string) {
		t.Helper()
		out, err := exec.Command(engineName, args...).CombinedOutput()
		require.NoError(t, err, "%s %v: %s", engineName, args, out)
	}
	clean := func() {
		_ = exec.Command(engineName, "rm", "-f", prefix+"-peer").Run()
		_ = exec.Command(engineName, "volume", "rm", "-f", prefix).Run()
		_ = exec.Command(engineName, "network", "rm", prefix).Run()
	}
	clean()
	defer clean()
	engine("build", "-t", prefix, folder)
	engine("network", "create", prefix)
	engine("run", "-d", "--name", prefix+"-peer", "--network", prefix, "--network-alias", "my_peer",
		"--network-alias", "old_peer", "--user", "0",
		"-e", "LISTEN=:8000 :9999", prefix)
	reports := filepath.Join(folder, "reports") + ":/reports"
	engine("run", "--rm", "--network", prefix, "--add-host", "host.docker.internal:host-gateway", "--workdir", "/",
		"-v", filepath.Join(folder, "mounted")+":/mounted:ro", "-v", reports, "-v", prefix+":/files",
		"-e", "REPORT=/reports/reader.json", "-e", "REPORT_FILES=/mounted /files",
		"-e", "REPORT_NAMES=my_peer old_peer host.docker.internal my_peer@127.0.0.11",
		"-e", "REPORT_PORTS=my_peer:8000 my_peer:9999 old_peer:8000",
		"-e", "PRICE=5$", prefix, "$(hostname)", "two words", "a$$b")
	engine("run", "--rm", "--network", prefix, "--user", "0", "-v", prefix+":/shared", "-v", reports,
		"-e", "REPORT=/reports/root.json", "-e", "REPORT_FILES=/shared", "--entrypoint", "/report", prefix, "other")
	found := readReports(t, folder)
	for name := range found {
		require.NoError(t, os.Remove(filepath.Join(folder, "reports", name)))
	}
	return found
}

func readReports(t *testing.T, folder string) map[string]any {
	t.Helper()
	found := map[string]any{}
	files, err := filepath.Glob(filepath.Join(folder, "reports", "*.json"))
	require.NoError(t, err)
	for _, file := range files {
		content, err := os.ReadFile(file)
		require.NoError(t, err)
		var report any
		require.NoError(t, json.Unmarshal(content, &report), strings.TrimSpace(string(content)))
		found[filepath.Base(file)] = report
	}
	require.Len(t, found, 2)
	return found
}
