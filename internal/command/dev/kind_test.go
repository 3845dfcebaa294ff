package dev

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func TestKindOf_FollowsWhatTheAppRuns(t *testing.T) {
	both := []string{"package.json", "pom.xml", "src/main/java/App.java"}
	django := []string{"package.json", "requirements.txt"}
	for name, c := range map[string]struct {
		files                  []string
		kind, dockerfile, want string
		command                []string
	}{
		"a jar": {
			files: both, dockerfile: "FROM node AS pages\nFROM debian\nENTRYPOINT [\"java\", \"-jar\", \"a.jar\"]",
			want: KindJava,
		},
		"a script on a JRE": {files: both, dockerfile: "FROM eclipse-temurin:21\nCMD ./start.sh", want: KindJava},
		"a script on Node.js": {
			files: both, dockerfile: "FROM node:22 AS base\nFROM base\nCMD ./start.sh", want: KindNode,
		},
		"the service's command": {
			files: both, dockerfile: "FROM maven\nCMD java -jar a.jar", command: []string{"/bin/sh", "-c", "exec npm start"},
			want: KindNode,
		},
		"neither":              {files: both, dockerfile: "FROM debian\nCMD ./start.sh"},
		"Spring Boot":          {files: both, kind: project.KindSpringBoot, want: KindJava},
		"Next.js":              {files: both, kind: project.KindNextJS, want: KindNode},
		"Python":               {files: django, kind: project.KindPython},
		"Python in Docker":     {files: django, dockerfile: "FROM node AS css\nFROM python:3\nCMD gunicorn site"},
		"pages behind a proxy": {files: both[:1], dockerfile: "FROM node AS pages\nFROM nginx", want: KindNode},
		"only Maven":           {files: both[1:], dockerfile: "FROM debian", want: KindJava},
	} {
		t.Run(name, func(t *testing.T) {
			app := project.App{Kind: c.kind, Path: t.TempDir(), Command: c.command}
			for _, file := range c.files {
				path := filepath.Join(app.Path, file)
				require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
				require.NoError(t, os.WriteFile(path, nil, 0o644))
			}
			if c.dockerfile != "" {
				app.Kind = project.KindDockerfile
				require.NoError(t, os.WriteFile(filepath.Join(app.Path, "Dockerfile"), []byte(c.dockerfile), 0o644))
			}
			require.Equal(t, c.want, KindOf(app))
		})
	}
}
