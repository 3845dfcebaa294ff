// Package java compiles and runs a Spring Boot module of Maven on the developer's machine, so that a saved file is
// served after a second or two.
package java

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/command/dev/jvm"
	"github.com/paws360/pawskind/internal/host/confined"
)

// Module is a module that can run.
type Module struct {
	// Folder has the pom.xml.
	Folder string
	// Classpath are the libraries, with Spring Boot's developer tools.
	Classpath string
	// Main is the class to start.
	Main string
	home string
}

// Classes returns the folder of the compiled classes.
func (m Module) Classes() string { return filepath.Join(m.Folder, "target/classes") }

// Sources returns the folder of the Java files.
func (m Module) Sources() string { return filepath.Join(m.Folder, "src/main/java") }

// Resources returns the folder of the files that are copied to the classes.
func (m Module) Resources() string { return filepath.Join(m.Folder, "src/main/resources") }

// ErrNoJDK means that there is no JDK that is new enough.
var ErrNoJDK = errors.New("there is no JDK 18 or newer on this machine")

// Prepare asks Maven for the class path, and compiles the module once. The class path is asked for again when pom.xml
// changes; cache is the folder for it.
func Prepare(ctx context.Context, folder, cache string) (Module, error) {
	m := Module{Folder: folder, home: jvm.Home()}
	if m.home == "" {
		return m, ErrNoJDK
	}
	var err error
	if m.Main, err = mainClass(m.Sources()); err != nil {
		return m, err
	}
	pom, err := confined.ReadData(filepath.Join(folder, "pom.xml"))
	if err != nil {
		return m, err
	}
	sum := sha256.Sum256(append([]byte(folder), pom...))
	known := filepath.Join(cache, hex.EncodeToString(sum[:8])+".libraries")
	if content, err := confined.ReadData(known); err == nil && confined.Exists(m.Classes()) {
		m.Classpath = string(content)
		return m, nil
	}
	if err := confined.MkdirAll(cache, 0o700); err != nil {
		return m, err
	}
	if m.Classpath, err = m.libraries(ctx, pom, known+".new"); err != nil {
		return m, err
	}
	tools, err := m.developerTools(ctx)
	if err != nil {
		return m, err
	}
	m.Classpath += string(os.PathListSeparator) + tools
	return m, confined.WriteFile(known, []byte(m.Classpath), 0o600)
}

// libraries compiles the module and returns its class path. Those that a server or a compiler provides belong to it,
// but Maven lists them only with another scope.
func (m Module) libraries(ctx context.Context, pom []byte, file string) (string, error) {
	defer func() { _ = confined.Remove(file) }()
	scopes := []string{"runtime"}
	if bytes.Contains(pom, []byte("<scope>provided</scope>")) {
		scopes = append(scopes, "compile")
	}
	var libraries []string
	for _, scope := range scopes {
		err := m.maven(ctx, "compile", "dependency:build-classpath", "-Dmdep.outputFile="+file, "-DincludeScope="+scope)
		if err != nil {
			return "", err
		}
		content, err := confined.ReadData(file)
		if err != nil {
			return "", err
		}
		for _, library := range filepath.SplitList(strings.TrimSpace(string(content))) {
			if !slices.Contains(libraries, library) {
				libraries = append(libraries, library)
			}
		}
	}
	return strings.Join(libraries, string(os.PathListSeparator)), nil
}

var bootVersion = regexp.MustCompile(`/org/springframework/boot/spring-boot/([^/]+)/`)

// developerTools downloads Spring Boot's developer tools, which restart the application when its classes change.
func (m Module) developerTools(ctx context.Context) (string, error) {
	match := bootVersion.FindStringSubmatch(filepath.ToSlash(m.Classpath))
	if match == nil {
		return "", errors.New("the module does not use Spring Boot")
	}
	before, _, _ := strings.Cut(m.Classpath, match[0])
	repository := before[strings.LastIndex(before, string(os.PathListSeparator))+1:]
	jar := filepath.Join(repository, "org/springframework/boot/spring-boot-devtools", match[1],
		"spring-boot-devtools-"+match[1]+".jar")
	if confined.Exists(jar) {
		return jar, nil
	}
	err := m.maven(ctx, "dependency:get", "-Dtransitive=false",
		"-Dartifact=org.springframework.boot:spring-boot-devtools:"+match[1])
	return jar, err
}

func (m Module) maven(ctx context.Context, args ...string) error {
	program := filepath.Join(m.Folder, "mvnw")
	if !confined.Exists(program) {
		program = "mvn"
	}
	command := exec.CommandContext(ctx, program, append([]string{"-q", "-B"}, args...)...)
	command.Dir = m.Folder
	// Maven runs for seconds, so the fast compiler pays. The project may choose a garbage collector, and Java refuses two.
	options := cmp.Or(os.Getenv("MAVEN_OPTS"), "-XX:TieredStopAtLevel=1")
	command.Env = append(os.Environ(), "JAVA_HOME="+m.home, "MAVEN_OPTS="+options)
	var out bytes.Buffer
	command.Stdout, command.Stderr = &out, &out
	if err := command.Run(); err != nil {
		return fmt.Errorf("mvn %s: %w: %s", args[0], err, lastLines(out.String(), 5))
	}
	return nil
}

func lastLines(text string, count int) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	return strings.Join(lines[max(0, len(lines)-count):], "\n")
}

var (
	application = regexp.MustCompile(`(?m)^@SpringBootApplication`)
	packageName = regexp.MustCompile(`(?m)^package\s+([\w.]+);`)
)

// mainClass finds the class with @SpringBootApplication.
func mainClass(sources string) (string, error) {
	found := ""
	err := filepath.WalkDir(sources, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || filepath.Ext(path) != ".java" || found != "" {
			return err
		}
		content, err := confined.ReadData(path)
		if err == nil && application.Match(content) {
			found = strings.TrimSuffix(entry.Name(), ".java")
			if match := packageName.FindSubmatch(content); match != nil {
				found = string(match[1]) + "." + found
			}
		}
		return err
	})
	if err == nil && found == "" {
		err = fmt.Errorf("no class in %s has @SpringBootApplication", sources)
	}
	return found, err
}

// Command returns the command that runs the application with an agent in its JVM. The developer tools ask for changes
// ten times a second.
func (m Module) Command(agent string) []string {
	return []string{
		filepath.Join(m.home, "bin/java"), agent, "-XX:TieredStopAtLevel=1", "-Xshare:auto",
		"-Dspring.devtools.restart.poll-interval=100ms", "-Dspring.devtools.restart.quiet-period=50ms",
		"-Dspring.devtools.restart.trigger-file=" + trigger, "-Dspring.devtools.livereload.enabled=false",
		"-Dspring.devtools.add-properties=false", "-Dserver.shutdown=graceful",
		"-Dserver.address=127.0.0.1", // not for the local network
		"-cp", m.Classes() + string(os.PathListSeparator) + m.Classpath, m.Main,
	}
}
