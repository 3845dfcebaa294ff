package java

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/command/dev/jvm"
	"github.com/paws360/pawskind/test/need"
)

// A project's .mvn/jvm.config can choose a garbage collector. Java does not start with two.
func TestMaven_AcceptsTheProjectsGarbageCollector(t *testing.T) {
	m := Module{Folder: t.TempDir(), home: jvm.Home()}
	if m.home == "" {
		need.Missing(t, "there is no JDK")
	}
	t.Setenv("MAVEN_OPTS", "")
	for _, collector := range []string{"G1", "Parallel", "Serial"} {
		script := "#!/bin/sh\nexec \"$JAVA_HOME/bin/java\" -XX:+Use" + collector + "GC $MAVEN_OPTS -version\n"
		require.NoError(t, os.WriteFile(filepath.Join(m.Folder, "mvnw"), []byte(script), 0o755))
		require.NoError(t, m.maven(t.Context(), "compile"), collector)
	}
}
