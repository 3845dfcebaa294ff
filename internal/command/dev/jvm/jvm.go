// Package jvm finds the JDKs of this machine and builds agents for them.
package jvm

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"

	"github.com/paws360/pawskind/internal/host/confined"
)

// oldest is the first version with java.net.spi.InetAddressResolverProvider.
const oldest = 18

var version = regexp.MustCompile(`(?m)^JAVA_VERSION="(\d+)`)

// Home returns the newest JDK that is new enough, or an empty string. Projects need not use the default one.
func Home() string {
	best, newest := "", oldest-1
	candidates, _ := filepath.Glob("/usr/lib/jvm/*")
	mac, _ := filepath.Glob("/Library/Java/JavaVirtualMachines/*/Contents/Home")
	home, _ := os.UserHomeDir()
	own, _ := filepath.Glob(filepath.Join(home, ".sdkman/candidates/java/*"))
	for _, folder := range append(append(append([]string{os.Getenv("JAVA_HOME")}, candidates...), mac...), own...) {
		release, err := confined.ReadOwn(filepath.Join(folder, "release"))
		if err != nil {
			continue
		}
		if _, err := os.Stat(filepath.Join(folder, "bin/javac")); err != nil {
			continue
		}
		if match := version.FindSubmatch(release); match != nil {
			if version, _ := strconv.Atoi(string(match[1])); version > newest {
				best, newest = folder, version
			}
		}
	}
	return best
}

// Agent is a program of one class that runs in an application's JVM and starts before it.
type Agent struct {
	// Class is the name of the class, and Source its text.
	Class  string
	Source []byte
	// Classpath are libraries that it is compiled with. The application must have them, too.
	Classpath string
	// Provides is the name of a Java service that the class implements. It can be empty.
	Provides string
}

// Build compiles the agent for a JDK, and returns its archive in a folder. It is built once.
func (a Agent) Build(folder, home string) (string, error) {
	sum := sha256.Sum256(append([]byte(home+a.Classpath), a.Source...))
	jar := filepath.Join(folder, fmt.Sprintf("%s-%x.jar", a.Class, sum[:6]))
	if _, err := os.Stat(jar); err == nil {
		return jar, nil
	}
	work, err := confined.MkdirTemp(folder, a.Class+"-")
	if err != nil {
		return "", err
	}
	defer func() { _ = confined.RemoveAll(work) }()
	classes, source := filepath.Join(work, "classes"), filepath.Join(work, a.Class+".java")
	manifest, unfinished := filepath.Join(work, "manifest"), filepath.Join(work, "agent.jar")
	const attributes = "Premain-Class: %s\nCan-Redefine-Classes: true\n"
	if err := errors.Join(
		confined.Mkdir(classes, 0o700),
		confined.WriteFile(source, a.Source, 0o600),
		confined.WriteFile(manifest, fmt.Appendf(nil, attributes, a.Class), 0o600),
	); err != nil {
		return "", err
	}
	if a.Provides != "" {
		services := filepath.Join(classes, "META-INF/services")
		if err := errors.Join(
			confined.MkdirAll(services, 0o700),
			confined.WriteFile(filepath.Join(services, a.Provides), []byte(a.Class+"\n"), 0o600),
		); err != nil {
			return "", err
		}
	}
	for _, step := range [][]string{
		{"javac", "-nowarn", "--release", strconv.Itoa(oldest), "-cp", a.Classpath, "-d", classes, source},
		{"jar", "--create", "--file", unfinished, "--manifest", manifest, "-C", classes, "."},
	} {
		if out, err := exec.Command(filepath.Join(home, "bin", step[0]), step[1:]...).CombinedOutput(); err != nil {
			return "", fmt.Errorf("build the agent %s: %w: %s", a.Class, err, out)
		}
	}
	return jar, confined.Rename(unfinished, jar)
}
