package dev

import (
	"cmp"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/paws360/pawskind/internal/host/confined"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/internal/host/project/dockerfile"
)

// Kinds of sources that can run on the developer's machine.
const (
	KindNode = "node" // also Next.js
	KindJava = "java" // Spring Boot with Maven
)

// otherManifests show that a package.json beside them may belong to another app, or only build style sheets.
var otherManifests = []string{
	"pom.xml", "build.gradle", "build.gradle.kts", "go.mod", "requirements.txt", "pyproject.toml", "Pipfile", "Gemfile",
	"composer.json", "Cargo.toml", "mix.exs",
}

// KindOf returns how an app's sources run, or an empty string if only its image can.
func KindOf(app project.App) string {
	has := func(name string) bool { return app.Path != "" && confined.Exists(app.Path, name) }
	node, maven := has("package.json"), has("pom.xml") && has("src/main/java")
	switch app.Kind {
	case project.KindNode, project.KindNextJS:
		maven = false
	case project.KindDockerfile, "":
		if node && slices.ContainsFunc(otherManifests, has) {
			runs := runtimeOf(lastStage(app), slices.Concat(app.Entrypoint, app.Command))
			node, maven = runs == KindNode, maven && runs == KindJava
		}
	default:
		node, maven = false, maven && app.Kind == project.KindSpringBoot
	}
	switch {
	case node:
		return KindNode
	case maven:
		return KindJava
	}
	return ""
}

// lastStage returns the stage of its Dockerfile that an app runs. It is empty if the file cannot be read.
func lastStage(app project.App) dockerfile.Stage {
	text, path := app.DockerfileText, cmp.Or(app.Dockerfile, "Dockerfile")
	if !filepath.IsAbs(path) {
		path = filepath.Join(app.Path, path)
	}
	if text == "" {
		content, _ := confined.ReadFile(path)
		text = string(content)
	}
	stage, _ := dockerfile.Parse(text).Find(app.Target)
	return stage
}

var (
	nodeImage = regexp.MustCompile(`(^|/)node(js\d*)?\b`)
	javaImage = regexp.MustCompile(`jre|jdk|temurin|corretto|maven`)
	// firstProgram matches the program of a command, also behind a shell.
	firstProgram = regexp.MustCompile(`^(?:\W|usr/|local/|bin/|(?:sh|bash|c|exec)\b)*(\w+)`)
)

// runtimeOf returns KindNode or KindJava if the program or the base image of a container shows that.
func runtimeOf(stage dockerfile.Stage, command []string) string {
	program := ""
	if match := firstProgram.FindStringSubmatch(cmp.Or(strings.Join(command, " "), stage.Command)); match != nil {
		program = match[1]
	}
	switch {
	case slices.Contains(javaPrograms, program):
		return KindJava
	case slices.Contains(nodePrograms, program), nodeImage.MatchString(stage.Base):
		return KindNode
	case javaImage.MatchString(stage.Base):
		return KindJava
	}
	return ""
}
