package build

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/consent"
	"github.com/paws360/pawskind/internal/host/engine"
	"github.com/paws360/pawskind/internal/host/progress"
	"github.com/paws360/pawskind/internal/host/project"
	"github.com/paws360/pawskind/test/need"
)

func TestEnsure_BuildsAServiceAgainOnANewBase(t *testing.T) {
	used, err := engine.Detect(t.Context(), "auto")
	if err != nil {
		need.Missing(t, "no container engine: ", err)
	}
	b := &Builder{
		Grant:  consent.Typed("/"),
		Engine: used, Root: checkout, Project: "fixtures", Progress: progress.New(t.Output(), progress.Style{}),
	}
	ensure := func(name, text string) string {
		image, err := b.Ensure(t.Context(), project.App{
			Name: name, Kind: project.KindDockerfile, Path: folder(t, nil), DockerfileText: text,
			Container: &project.Container{},
		})
		require.NoError(t, err)
		return image.Ref
	}
	const base = "pawskind.invalid/fixtures/moving:1"
	var ref string
	for _, version := range []string{"1", "2"} {
		made := ensure("version", "FROM debian:trixie-slim\nENV VERSION="+version+"\n")
		require.NoError(t, used.Run(t.Context(), "tag", made, base))
		ref = ensure("follower", "FROM "+base+"\n")
		env, err := used.Output(t.Context(), "image", "inspect", "--format", "{{.Config.Env}}", ref)
		require.NoError(t, err)
		require.Contains(t, string(env), "VERSION="+version)
	}

	require.NoError(t, used.Run(t.Context(), "rmi", base))
	require.Equal(t, ref, ensure("follower", "FROM "+base+"\n"), "a base that was removed is no reason to build")
}
