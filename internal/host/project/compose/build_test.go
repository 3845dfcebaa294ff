package compose

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/paws360/pawskind/internal/host/project"
)

func TestBuild_GetsOtherServicesContextsAndSecrets(t *testing.T) {
	_, stack := appsOf(t, map[string]string{"compose.yaml": `
services:
  base: {build: base, image: shop-base, profiles: [build]}
  web:
    build:
      context: web
      secrets: [token]
      additional_contexts: {shared: ./shared, tools: "docker-image://busybox", far: "https://example.com/a.git"}
secrets: {token: {file: token.txt}}
`, "base/Dockerfile": "FROM debian\n", "web/Dockerfile": "FROM shop-base:latest\n", "shared/a": "", "token.txt": "s3"})

	web := app(t, stack, "web")
	require.Equal(t, "base", filepath.Base(web.Uses["shop-base:latest"].Path))
	require.Equal(t, "shared", filepath.Base(web.Uses["shared"].Path))
	require.Equal(t, "busybox", web.Uses["tools"].Image)
	require.Equal(t, map[string]string{"token": "s3"}, web.BuildSecrets)
	require.Contains(t, textOf(stack.Notes), "without the context far")
}

func TestBuild_OfServicesThatNeedEachOtherEnds(t *testing.T) {
	_, stack := appsOf(t, map[string]string{
		"compose.yaml": "services:\n  a: {build: a, image: a}\n  b: {build: b, image: b}\n",
		"a/Dockerfile": "FROM b\n", "b/Dockerfile": "FROM a\n",
	})
	require.Empty(t, app(t, stack, "a").Uses["b"].Uses)
}

func TestWatch_MountsWhatIsSyncedAndNamesTheRest(t *testing.T) {
	_, stack := appsOf(t, map[string]string{"compose.yaml": `
services:
  web:
    build: .
    develop:
      watch:
        - {action: sync, path: src, target: /app/src}
        - {action: rebuild, path: package.json}
        - {action: sync, path: web, target: /app/}
`, "Dockerfile": "FROM node\nWORKDIR /app\n", "src/a.js": "", "web/a.js": "", "package.json": "{}"})

	volumes := app(t, stack, "web").Container.Volumes
	require.Len(t, volumes, 1)
	require.Equal(t, []string{"src", "/app/src"}, []string{filepath.Base(volumes[0].Source), volumes[0].Target})
	require.Contains(t, textOf(stack.Notes), "Nothing watches package.json, web.")
}

func TestReadWith_MergesFilesAndRunsProfiles(t *testing.T) {
	root := write(t, map[string]string{
		"compose.yaml":          "services:\n  web: {image: web, environment: {A: 1}}\n  job: {image: job, profiles: [x]}\n",
		"compose.override.yaml": "services:\n  web: {environment: {B: 1}}\n",
		"dev.yaml":              "services:\n  web: {environment: {A: 2}}\n",
	})
	more := project.ComposeOptions{Files: []string{filepath.Join(root, "dev.yaml")}, Profiles: []string{"x"}}
	stack, err := ReadWith(t.Context(), root, "compose.yaml", more, Databases{})
	require.NoError(t, err)
	require.Equal(t, map[string]string{"A": "2"}, app(t, stack, "web").Env)
	require.Equal(t, "job", app(t, stack, "job").Image)
}
