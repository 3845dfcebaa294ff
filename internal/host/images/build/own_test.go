package build

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/project"
)

func TestOtherWays_KeepsTheLanguageOfTheDockerfile(t *testing.T) {
	const (
		node   = "package.json"
		python = "main.py"
	)
	for name, test := range map[string]struct {
		dockerfile string
		files      []string
		want       string
	}{
		"Python beside Node.js": {"FROM python:3.12\nCOPY . .", []string{node, python}, project.KindPython},
		"no Python":             {"FROM python:3.12\nCOPY . .", []string{node}, ""},
		"the last stage":        {"FROM python:3 AS a\nFROM node:22\nCOPY . .", []string{node, python}, project.KindNode},
		"built for nginx": {
			"FROM node:22 AS a\nCOPY . .\nFROM nginx\nCOPY --from=a /b /c", []string{node, python}, project.KindNode,
		},
		"an inherited stage": {"FROM golang AS a\nFROM a\nCOPY . .", []string{node, python}, ""},
		"an unknown image":   {"FROM acme.invalid/base\nCOPY . .", []string{node}, project.KindNode},
	} {
		t.Run(name, func(t *testing.T) {
			files := map[string]string{"Dockerfile": test.dockerfile}
			for _, file := range test.files {
				files[file] = map[string]string{node: `{"scripts": {"start": "node ."}}`, python: "app = Flask(__name__)"}[file]
			}
			b := &Builder{Root: checkout, Engine: &engine.Engine{Kind: "podman"}, Grant: consent.Typed("/")}
			o, err := b.own(t.Context(), project.App{Name: "web", Path: folder(t, files)})
			require.NoError(t, err)
			_, kind := shownBy(o.app.Path, o.sources, o.hasLanguage)
			require.Equal(t, test.want, kind)
		})
	}
}
