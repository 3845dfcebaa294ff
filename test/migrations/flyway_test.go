package migrations

import (
	"bufio"
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// startFlyway starts the Flyway of the sample backend, and returns a function that migrates a database.
func startFlyway(t *testing.T) func(folder, url, schema string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "classpath")
	resolved, err := exec.CommandContext(t.Context(), "mvn", "-B", "-q", "-f", "../apps/backend/pom.xml",
		"dependency:build-classpath", "-Dmdep.outputFile="+file,
		"-DincludeGroupIds=org.flywaydb,org.postgresql,com.fasterxml.jackson,tools.jackson").CombinedOutput()
	require.NoError(t, err, "%s", resolved)
	jars, err := os.ReadFile(file)
	require.NoError(t, err)
	java := exec.CommandContext(t.Context(), "java", "-cp", string(jars), "Migrate.java")
	var log bytes.Buffer
	java.Stderr = &log
	in, err := java.StdinPipe()
	require.NoError(t, err)
	out, err := java.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, java.Start())
	t.Cleanup(func() { _ = in.Close(); _ = java.Wait() })
	lines := bufio.NewScanner(out)
	return func(folder, url, schema string) string {
		if schema == "" {
			schema = "-"
		}
		_, err := fmt.Fprintln(in, folder, url, schema)
		require.NoError(t, err)
		if !lines.Scan() {
			ended := java.Wait()
			t.Fatalf("Flyway has ended: %v\n%s", ended, &log)
		}
		return lines.Text()
	}
}
