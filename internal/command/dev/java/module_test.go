package java

import (
	"fmt"
	"os"
	"os/exec"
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

// Spring Boot configures what it finds: with Spring Security of the tests, each request would need a login.
func TestLibraries_LeaveOutThoseOfTests(t *testing.T) {
	m := Module{Folder: t.TempDir(), home: jvm.Home()}
	if _, err := exec.LookPath("mvn"); err != nil || m.home == "" {
		need.Missing(t, "there is no Maven or no JDK")
	}
	dependency := func(group, name, version, scope string) string {
		return fmt.Sprintf("<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>"+
			"<scope>%s</scope></dependency>", group, name, version, scope)
	}
	pom := []byte("<project><modelVersion>4.0.0</modelVersion><groupId>a</groupId><artifactId>a</artifactId>" +
		"<version>1</version><dependencies>" +
		dependency("org.slf4j", "slf4j-api", "2.0.17", "runtime") +
		dependency("jakarta.annotation", "jakarta.annotation-api", "2.1.1", "provided") +
		dependency("org.opentest4j", "opentest4j", "1.3.0", "test") + "</dependencies></project>")
	require.NoError(t, os.WriteFile(filepath.Join(m.Folder, "pom.xml"), pom, 0o644))
	classpath, err := m.libraries(t.Context(), pom, filepath.Join(m.Folder, "classpath"))
	require.NoError(t, err)
	require.Contains(t, classpath, "slf4j-api")
	require.Contains(t, classpath, "jakarta.annotation-api")
	require.NotContains(t, classpath, "opentest4j")
}
