package project

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// loadApps loads a pawskind.yaml with these lines below apps:, in a folder that has backend/.
func loadApps(t *testing.T, lines string) ([]App, string, error) {
	t.Helper()
	root := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(root, "backend"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(root, File), []byte("apps:\n"+lines), 0o644))
	config, err := Load(root, nil, nil)
	if err != nil {
		return nil, root, err
	}
	return config.Apps, root, nil
}

func TestLoad_ReadsApps(t *testing.T) {
	apps, root, err := loadApps(t, `  backend:
    path: backend
    kind: spring-boot
    port: 8086
    hostPort: 8080
    env: {SPRING_PROFILES_ACTIVE: docker, WORKERS: 4}
    writable: [/app/logs]
    dependsOn: [postgres, redis]
  proxy:
    image: nginx:1
`)
	require.NoError(t, err)
	require.Equal(t, []App{
		{
			Name: "backend", Path: filepath.Join(root, "backend"), Kind: KindSpringBoot, Port: 8086, HostPort: 8080,
			Env:      map[string]string{"SPRING_PROFILES_ACTIVE": "docker", "WORKERS": "4"},
			Writable: []string{"/app/logs"}, DependsOn: []string{"postgres", "redis"},
		},
		{Name: "proxy", Image: "nginx:1"},
	}, apps)
}

func TestLoad_NamesWrongAppsWithTheirLines(t *testing.T) {
	for lines, want := range map[string]string{
		"  Backend: {port: 1}\n":       "pawskind.yaml:2: an app cannot be named Backend",
		"  redis: {port: 1}\n":         "pawskind.yaml:2: an app cannot be named redis",
		"  backend:\n    prot: 1\n":    "pawskind.yaml:3: app backend has an unknown key prot",
		"  backend:\n    port: many\n": "pawskind.yaml:3: port of app backend has the wrong type",
		"  backend: {port: 70000}\n":   "port must be a number from 1 to 65535",
		"  backend: {kind: cobol}\n": "kind must be one of " +
			"dockerfile, spring-boot, nextjs, node, python, go, php, ruby, dotnet, image",
		"  backend: {path: elsewhere}\n":  "elsewhere, which is not a folder",
		"  backend: {writable: [logs]}\n": "writable must be absolute folders",
		"  backend: {startup: courses}\n": "startup must be the path of a page",
		"  backend: 8080\n":               "pawskind.yaml:2: app backend must be keys with values",
	} {
		_, _, err := loadApps(t, lines)
		require.ErrorContains(t, err, want, lines)
	}
}

func TestStackMerge_OtherDockerfileDropsStageAndCommand(t *testing.T) {
	files := Stack{Apps: []App{{
		Name: "a", Kind: KindDockerfile, Dockerfile: "Dockerfile", Target: "dev", Command: []string{"npm", "run", "dev"},
	}}}
	merged := files.Merge([]App{{Name: "a", Dockerfile: "deploy/Dockerfile"}})
	require.Equal(t, []App{{Name: "a", Kind: KindDockerfile, Dockerfile: "deploy/Dockerfile"}}, merged.Apps)
	require.Equal(t, files.Apps, files.Merge([]App{{Name: "a", Dockerfile: "Dockerfile"}}).Apps)
}

func TestStackMerge(t *testing.T) {
	files := Stack{Apps: []App{
		{
			Name:     "backend",
			Port:     8080,
			HostPort: 8080,
			Env:      map[string]string{"A": "1", "B": "1"},
			Writable: []string{"/tmp/x"},
		},
		{Name: "worker", Port: 9000},
	}}
	merged := files.Merge([]App{
		{Name: "backend", Port: 8086, Env: map[string]string{"B": "2"}, Writable: []string{"/logs"}},
		{Name: "frontend", Port: 3000},
	})
	require.Equal(t, []App{
		{
			Name: "backend", Port: 8086, HostPort: 8080, Env: map[string]string{"A": "1", "B": "2"},
			Writable: []string{"/logs", "/tmp/x"},
		},
		{Name: "worker", Port: 9000},
		{Name: "frontend", Port: 3000},
	}, merged.Apps)
	require.Equal(t, "1", files.Apps[0].Env["B"], "the files' stack does not change")
}

func TestStackMerge_KeepsTheImageOfAService(t *testing.T) {
	files := Stack{Apps: []App{{
		Name: "api", Kind: KindImage, Image: "maven:3", Command: []string{"mvn", "spring-boot:run"},
		Container: &Container{Volumes: []Volume{{Source: "/shop", Target: "/app"}, {Name: "m2", Target: "/root/.m2"}}},
	}}}
	// Older versions wrote this kind, because they did not mount sources.
	merged := files.Merge([]App{{Name: "api", Kind: KindSpringBoot}})
	require.Equal(t, files.Apps, merged.Apps)
	require.Contains(t, merged.Notes[0].Text, "kind of api in pawskind.yaml has no effect")

	built := files.Merge([]App{{Name: "api", Kind: KindSpringBoot, Path: "/shop"}}).Apps[0]
	require.Equal(t, KindSpringBoot, built.Kind)
	require.Empty(t, built.Command)
	require.Equal(t, []Volume{{Name: "m2", Target: "/root/.m2"}}, built.Container.Volumes)
}

func TestMerge_DropsTheNoteOnAMissingDockerfile(t *testing.T) {
	stack := Stack{Apps: []App{{Name: "web"}, {Name: "api"}}, Notes: []Note{{Unbuilt: "web"}, {Unbuilt: "api"}}}
	merged := stack.Merge([]App{{Name: "web", Dockerfile: "docker/web"}, {Name: "api", Port: 80}})
	require.Equal(t, []Note{{Unbuilt: "api"}}, merged.Notes)
}
